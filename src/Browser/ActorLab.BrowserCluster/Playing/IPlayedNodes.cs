using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>The nodes of a <see cref="PlayedRun"/>, in a tab or on the simulated machine. They only go forward.</summary>
public interface IPlayedNodes : IFaultHost
{
    ClusterWatch Inspector { get; }

    IInspectedNodes Inspected { get; }

    IMessageFaults MessageFaults { get; }

    FaultRecord Record { get; }

    /// <summary>The commands that have not ended yet.</summary>
    List<Reply> Waiting { get; }

    /// <summary>How many rules for links have been added.</summary>
    int LastRule { get; }

    /// <summary>Returns a new rule with its id, or throws if these nodes cannot follow it.</summary>
    LinkRule Admit(LinkRule rule);

    /// <summary>Reads the nodes, and hands over what was recorded since the last time. A replay must look at the same times.</summary>
    /// <param name="beforeHalt">At a halt, the frame of the moment before, which stays as it is. Null at any other moment.</param>
    Sight See(AkkaFrame? beforeHalt);
}

/// <summary>What a reader can do to single messages between nodes, and to single writes.</summary>
public interface IMessageFaults
{
    /// <summary>The messages between nodes at the last moment.</summary>
    List<RemoteHop> UnderWay { get; }

    void Hold(Hop hop);

    void Release(Hop hop);

    void Drop(Hop hop);

    /// <param name="pattern">Which of the next messages to strike.</param>
    /// <param name="count">How many; null for all.</param>
    /// <param name="holds">If not, they are dropped.</param>
    void Await(HopPattern pattern, int? count, bool holds);

    /// <returns>Whether there was any such rule.</returns>
    bool EndRules(HopPattern covered);

    void AwaitWrite(string? persistenceId, JournalFault fault);

    /// <summary>Puts a sentence about such a fault into the record.</summary>
    void Note(string clause);
}

/// <summary>What the nodes show at one moment. <see cref="ClusterMoment"/> describes its parts.</summary>
public sealed record Sight(AkkaFrame Akka, MessageStretch Messages, RunFinding[] Verdicts, RequestTotals Requests, ulong TraceHash)
{
    public int? Rate { get; init; }

    public PeriodFrame[] Periods { get; init; } = [];

    public LoggedOperation[] Operations { get; init; } = [];

    public string? Ending { get; init; }

    public int? ExitCode { get; init; }

    public string? Progress { get; init; }

    public string? Struck { get; init; }
}
