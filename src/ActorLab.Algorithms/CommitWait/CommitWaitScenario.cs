using ActorLab.Core;

namespace ActorLab.Algorithms.CommitWait;

/// <summary>A committer on each node.</summary>
public static class CommitWaitScenario
{
    public const string Name = "commit-wait";

    public const string ExternalConsistency = "External Consistency";

    internal static readonly ScenarioParameter Waits = ScenarioParameter.Switch("wait", "a transaction stays invisible until its timestamp has passed", isOn: true);

    internal static readonly Observer<RealTimeOrder> Order = RealTimeOrder.Of<Committed>(reply => new ClockInterval(reply.Timestamp, reply.Timestamp));

    public static readonly ScenarioFamily Family = new(
        Name, "Commit wait: timestamps follow real time, as long as the clocks keep their bound.",
        [
            new ScenarioParameter("nodes", "committers, each with one transaction in an exploration", 2, 2, 9),
            new ScenarioParameter("bound", "milliseconds that a clock is believed to be off at most", 1, 0, 1_000),
            new ScenarioParameter("skew", "milliseconds that it really is off at most", 1, 0, 1_000),
            Waits,
            new ScenarioParameter("ticks", "milliseconds that the checker explores", 6, 1, 100),
        ],
        given => With(given, new Committer()))
    {
        Paper = "Corbett and others, Spanner: Google's Globally-Distributed Database, 2012, section 4.1.2",
        Load = scenario => new ClientLoad([.. scenario.Nodes.Select(Committer.At)], (_, _, number) => new Invoke(number, scenario.Operations[0].Build(default)))
        {
            FirstNumber = 2,
            Think = Wait.Millis(0, 10),
        },
    };

    public static Scenario Of(IEnumerable<NodeId> nodes, Committer committer, bool waits) => new()
    {
        Name = Name,
        Illustration = CommitWaitFigures.Illustration,
        Placements = [.. nodes.Select(node => new Placement(Committer.At(node), RoleBinding.Of(committer)))],
        Operations = [CommitKind(waits)],
        Observers = [Order],
        Properties =
        [
            new Property.Always(
                ExternalConsistency, "A transaction that begins after another became visible does not get an earlier timestamp.",
                world => world.Observed(Order).Violation is null)
            {
                Covers = Coverage.When("transaction that follows another", world => world.Observed(Order).WasTested),
                Assumes = [.. Premise.CrashFaults, Premise.BoundedClocks],
            },
            new Property.Sometimes("One Follows Another", "A transaction commits that began after another became visible.", world => world.Observed(Order).WasTested),
        ],
        ValidEnd = world => world.Running<CommitterState>().All(one => one.State.Waiting.IsEmpty),
    };

    internal static OperationKind CommitKind(bool waits) =>
        new("commit", "Commits an empty transaction and shows its timestamp.", [], Committer.RoleName, _ => new Commit(waits))
        {
            WhenLate = node => $"A commit waits for twice the bound, and longer if the clock of {node} was set back: see clocks show.",
        };

    internal static Scenario With(ScenarioArguments given, Committer committer)
    {
        var (nodes, waits) = (NodeId.Range(given["nodes"]), given.IsOn(Waits.Name));
        return Of(nodes, committer, waits) with
        {
            Workload = [.. nodes.Select(node => new PlannedOperation(Committer.At(node), new Invoke(1, new Commit(waits))))],
            Clocks = new PhysicalClocks(given["ticks"], given["bound"], given["skew"]),
        };
    }
}
