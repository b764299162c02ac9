using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// Nodes that can be disturbed. Every fault takes one way. A command in <c>Palettes</c>, a plan or a spec makes a
/// <see cref="FaultAction"/>. The host applies it, and records what then really happens, together with the exits that nobody asked for.
/// Saved specs, <c>live plan</c> and the time line read that record, and never compare states.
/// </summary>
public interface IFaultHost
{
    Set<NodeId> Ids { get; }

    /// <summary>The faults of links and journals that are in force.</summary>
    FaultPlan InForce { get; }

    /// <summary>The task ends when the nodes have the fault. In a browser, it is always complete.</summary>
    /// <exception cref="CommandFailed">This host has no such fault, or a node is in no state for it.</exception>
    Task<Injected> Inject(FaultRequest request, CancellationToken cancellationToken);

    /// <summary>The refusal of an action that a host does not have.</summary>
    static CommandFailed Lacks(string host, FaultAction action) => new($"{host} cannot inject \"{FaultWords.Of(action)}\".");
}

/// <summary>Actions of one kind that take effect together.</summary>
public sealed class FaultRequest(params FaultAction[] actions)
{
    public FaultAction[] Actions => actions;

    /// <summary>The user's words for it, such as <c>isolate n1</c>; null if the actions say it as well.</summary>
    public string? What { get; init; }

    /// <summary>Told what a slow host is waiting for.</summary>
    public Action<string> Progress { get; init; } = _ => { };
}

/// <summary>What a host has to add to the answer of a command.</summary>
/// <param name="remark">Follows a node's name in place of the command's usual words; null if those are true.</param>
public sealed class Injected(string? remark = null)
{
    public string? Remark => remark;

    /// <summary>The running nodes that have yet to confirm it.</summary>
    public IReadOnlyList<string> Unconfirmed { get; init; } = [];

    public static void WarnOf(OutputWriter c, IReadOnlyList<string> unconfirmed)
    {
        if (unconfirmed.Count > 0)
        {
            c.Line($"{string.Join(", ", unconfirmed)} has not confirmed yet, and will get the plan as soon as it answers", Tone.Warn);
        }
    }
}
