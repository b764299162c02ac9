using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Testing;

/// <summary>The nodes, scenario and settings of a <see cref="LabSpec"/>.</summary>
public sealed record SpecOptions
{
    /// <summary>The number of nodes. They are named <c>n1</c>, <c>n2</c> and so on.</summary>
    public int Nodes { get; init; } = 3;

    /// <summary>Builds the scenario to run, given the node names; null for a plain Akka cluster without roles.</summary>
    public Func<Set<NodeId>, Scenario>? Scenario { get; init; }

    /// <summary>
    /// Where the roles' disks are kept. Memory is faster, but a spec that crashes nodes needs SQLite so that their disks survive.
    /// </summary>
    public StoreKind Store { get; init; } = StoreKind.Memory;

    /// <summary>HOCON keys and values that override the lab's settings and <see cref="SpecHocon"/>.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; init; } = new Dictionary<string, string>();
}
