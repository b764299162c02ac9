using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>How often faults come on a host, and how long they last. A simulated role restarts at once; a cluster takes a while.</summary>
/// <param name="Usual">The durations, and the rates of faults that are named without one.</param>
/// <param name="All">What the simulator's nemesis draws under <c>all</c>.</param>
public sealed record FaultPace(FaultOptions Usual, FaultOptions All)
{
    public static readonly FaultPace OfSimulator = new(FaultOptions.All, FaultOptions.All);

    /// <summary>The hosts of the services that an application's description has.</summary>
    public Set<NodeId> Services { get; init; } = [];

    /// <summary>Whether the run has the lab's own PostgreSQL.</summary>
    public bool HasDatabase { get; init; }
}
