using ActorLab.Algorithms.Spanner;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Tests.Spanner;

/// <summary>Five simulated nodes. g1 begins on n1 to n3, g2 on n2 to n4, and the spare g3 on n3 to n5.</summary>
internal sealed class Database
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    private long _operations;

    public Database()
    {
        var scenario = SpannerScenario.Family.With(("nodes", 5), ("spares", 1)) with { Workload = [] };
        Simulation = new SimulationRun(scenario, new SimulationOptions { Seed = 1, VirtualTime = TimeSpan.FromHours(1) });
        Pass(1);
    }

    public SimulationRun Simulation { get; }

    /// <summary>Begins an operation, given by its name and the values of its parameters in their order.</summary>
    public long Begin(string node, string name, params string?[] values)
    {
        var kind = SpannerOperations.All.Single(known => known.Name == name);
        var given = kind.Parameters.Zip(values).Where(one => one.Second is not null).ToMap(one => one.First.Name, one => one.Second!);
        Simulation.Operate(Gateway.On(new NodeId(node)), new Invoke(++_operations, kind.Build(given), Limit / 2));
        return _operations;
    }

    public HistoryOperation Await(long number)
    {
        Assert.True(Simulation.RunUntil(_ => Ended() is not null, Limit), $"Operation {number} did not end: {Simulation.Violation}");
        return Ended()!;

        HistoryOperation? Ended() =>
            Simulation.History.Operations.LastOrDefault(one => one.Number == number && one.CompletedAt is not null);
    }

    public HistoryOperation Ask(string node, string name, params string?[] values) => Await(Begin(node, name, values));

    /// <summary>Asks n5, and requires success.</summary>
    public SpannerReply Do(string name, params string?[] values)
    {
        var operation = Ask("n5", name, values);
        Assert.True(operation.Outcome == Outcome.Ok, operation.Reason);
        return (SpannerReply)operation.Reply!;
    }

    public string Read(string reads, long? at = null) => string.Join(", ", Do("snapshot", reads, at?.ToString()).Rows);

    public void Pass(double seconds) => Simulation.RunFor(TimeSpan.FromSeconds(seconds));

    public void Kill(string node) => Simulation.Strike(new FaultAction.Crash(new NodeId(node)));

    public void Isolate(string node) => Simulation.Strike(new FaultAction.Cut(Partition.Isolate(NodeId.Range(5), new NodeId(node))));

    /// <summary>Runs until a replica's leader has committed a tablet like this.</summary>
    public void Until(string replica, Func<Tablet, bool> condition) => Assert.True(Simulation.RunUntil(
        world => world.StateAt(Address.Parse(replica)) is ReplicaState { Leader.Tablet.Replicated: var tablet } && condition(tablet),
        Limit));
}
