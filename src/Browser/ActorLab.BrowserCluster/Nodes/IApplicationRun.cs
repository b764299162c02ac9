using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>What the nodes of one <see cref="LiveCluster"/> run, with its clients and its checks.</summary>
public interface IApplicationRun
{
    /// <summary>How many nodes start with the run.</summary>
    int FirstNodes { get; }

    AppWatch Users { get; }

    /// <summary>Whether the page shows the requests of clients.</summary>
    bool HasClients { get; }

    /// <summary>Why the run cannot go on, as a sentence; null if it can.</summary>
    string? Ending { get; }

    /// <inheritdoc cref="Core.PlayFrame.ExitCode"/>
    int? ExitCode => null;

    /// <summary>Called when a node's process is created, which is a moment before it runs.</summary>
    /// <returns>The node's program. The process ends when its task does.</returns>
    Func<Task> Prepare(RunningNode node);

    /// <summary>Called at each moment, with what the inspector has seen of the cluster.</summary>
    /// <returns>The frame with what only the application knows.</returns>
    AkkaFrame Look(AkkaFrame frame, List<RunningNode> living);

    RunFinding[] Verdicts(long now);
}
