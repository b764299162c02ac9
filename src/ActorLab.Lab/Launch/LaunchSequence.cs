using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary>
/// Starts all nodes but those that are to be down at first, and waits until they are one cluster whose roles run, with leaders
/// where the algorithms have some.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LaunchSequence(LabContext lab)
{
    /// <summary>
    /// Whether to end as soon as a majority serves, for somebody waiting at a prompt. Scripts get the whole cluster, because their next
    /// command may name any node.
    /// </summary>
    public bool MajorityIsEnough { get; init; }

    /// <inheritdoc cref="ClusterStart.Meanwhile" />
    internal Func<Task>? Meanwhile { get; init; }

    /// <exception cref="CommandFailed">A node ended, or there was no leader within 90 s.</exception>
    public Task Run(Action<LaunchProgress> show, CancellationToken stopped) =>
        new ClusterStart(lab.Parts) { MajorityIsEnough = MajorityIsEnough, Meanwhile = Meanwhile }.Run(show, stopped);

    /// <summary>Runs until it is stopped: sees to it that the running nodes are in one Akka cluster, and never in two.</summary>
    public static Task WatchJoins(LabContext lab, CancellationToken stopped) => new ClusterKeeper(lab.Parts).Run(stopped);
}
