using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;
using Akka.Actor;
using Akka.Configuration;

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

    /// <summary>Names of your own for the nodes, in place of <see cref="Nodes"/>. The first founds the cluster.</summary>
    public Seq<NodeId> NodeNames { get; init; }

    /// <summary>
    /// Starts plain actors on a node, each time it starts and before it joins. The nodes then have Akka's serializers, a split-brain
    /// resolver, and a journal and a snapshot store that they share. They join in order, so the first is the oldest.
    /// </summary>
    public Func<ActorSystem, Task>? Actors { get; init; }

    /// <summary>HOCON for all nodes. It overrides all but <see cref="Settings"/>.</summary>
    public Config Config { get; init; } = Config.Empty;

    internal SpecSubject? Subject { get; private init; }

    /// <summary>Set by a spec in Akka's style, whose nodes record their turns and whose probes outwait an operation.</summary>
    internal bool IsScripted { get; init; }

    internal Seq<NodeId> NamesInOrder => NodeNames.IsEmpty ? [.. NodeId.Range(Nodes)] : NodeNames;

    /// <summary>The options to run an algorithm as a lab does, with disks that survive a crash.</summary>
    /// <param name="algorithm">The algorithm.</param>
    /// <param name="scenario">
    /// One of its cluster forms, by default the first; or a family or mutant, such as <c>check:raft:commits-alone</c>, which brings its
    /// own nodes.
    /// </param>
    /// <param name="parameters">Such as <c>servers=5 prevote=0</c>.</param>
    /// <exception cref="FormatException">There is no such scenario or parameter.</exception>
    public static SpecOptions For(Algorithm algorithm, string? scenario = null, string parameters = "")
    {
        var subject = SpecSubject.Of(algorithm, scenario, ScenarioArguments.Read(parameters));
        return new() { Subject = subject, Nodes = subject.Form.Test.Nodes, NodeNames = [.. subject.Nodes], Store = StoreKind.Sqlite };
    }

    internal ScenarioSetup Build(Set<NodeId> names)
    {
        var scenario = Scenario?.Invoke(names)
            ?? Subject?.Form.For(new ScenarioRequest([.. names], Subject.Parameters, new HoconSettings(SpecHocon.For(0, this))));
        if (scenario is not null && Actors is not null)
        {
            throw new InvalidOperationException("A spec runs an algorithm's roles or SpecOptions.Actors, but not both.");
        }

        return new ScenarioSetup(scenario ?? new Scenario { Name = "bare", Placements = [] })
        {
            Started = (Subject?.Form as ScenarioEntry)?.Started,
        };
    }
}
