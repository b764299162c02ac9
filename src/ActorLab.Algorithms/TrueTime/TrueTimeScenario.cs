using ActorLab.Core;

namespace ActorLab.Algorithms.TrueTime;

/// <summary>Time masters and daemons. The checker and the simulator add a node with an exact clock, against which the daemons are judged.</summary>
public static class TrueTimeScenario
{
    public const string Name = "truetime";

    public const string HoldsTrueTime = "Intervals Hold True Time";

    private const long WrongBy = 300_000;

    internal static readonly ScenarioParameter Masters = new("masters", "time masters, on the first nodes", 3, 1, 8);

    internal static readonly ScenarioParameter PollEvery = new("poll", "seconds between polls; Spanner's is 30", 2, 1, 3_600);

    internal static readonly OperationKind NowKind = new("now", "Shows the interval in which true time lies.", [], TimeDaemon.RoleName, _ => new Now());

    internal static readonly Observer<RealTimeOrder> Order = RealTimeOrder.Of<ClockInterval>(reply => reply);

    public static readonly ScenarioFamily Family = new(
        Name, "TrueTime: daemons poll time masters, outvote a wrong one, and know how uncertain they are.",
        [
            Masters,
            new ScenarioParameter("wrong", "masters that are 300 ms ahead", 1, 0, 8),
            new ScenarioParameter("daemons", "daemons, whose clocks are alternately fast and slow", 1, 1, 8),
            new ScenarioParameter("drift", $"parts per million by which they drift; they assume at most {TimeFix.MaxDrift}", 150, 0, 500_000),
            PollEvery,
            new ScenarioParameter("polls", "the checker explores this many polls of a daemon", 1, 1, 100),
            new ScenarioParameter("ticks", "seconds that the checker explores", 2, 1, 100),
        ],
        given => With(given, options => new TimeDaemon(options)))
    {
        Paper = "Corbett and others, Spanner: Google's Globally-Distributed Database, 2012, section 3",
        Load = scenario => new ClientLoad(
            scenario.Workload.IsEmpty
                ? [.. scenario.Placements.Select(placed => placed.Address).Where(address => address.Role == TimeDaemon.RoleName)]
                : [.. scenario.Workload.Select(planned => planned.Target)],
            (_, _, number) => new Invoke(number, new Now()))
        {
            FirstNumber = 2,
        },
    };

    /// <summary>For a cluster: a daemon on each node.</summary>
    public static Scenario OnNodes(IEnumerable<NodeId> nodes, DaemonOptions options) =>
        Of(options.Masters, wrong: 0, [.. nodes.Select(node => new Placement(TimeDaemon.At(node), RoleBinding.Of(new TimeDaemon(options))))],
            isShown: true);

    internal static Scenario With(ScenarioArguments given, Func<DaemonOptions, TimeDaemon> daemon)
    {
        var (masters, polls) = (NodeId.Range(given[Masters.Name]), given["polls"]);
        var options = new DaemonOptions(masters, TimeSpan.FromSeconds(given[PollEvery.Name]));
        Seq<Placement> asked =
        [
            .. NodeId.Range(given["daemons"]).Select((node, i) =>
                new Placement(TimeDaemon.At(node), RoleBinding.Of(daemon(options with { Drift = given["drift"] * (i % 2 == 0 ? 1 : -1) })))),
            Placement.Of($"n{Math.Max(masters.Count, given["daemons"]) + 1}/reference", new TimeMaster()),
        ];
        var scenario = Of(masters, given["wrong"], asked);
        return scenario with
        {
            Properties = scenario.Properties.AlsoAssuming(Premise.OfSetting(
                $"clocks drift by at most {TimeFix.MaxDrift} parts per million",
                given["drift"] <= TimeFix.MaxDrift,
                $"clocks drift by {given["drift"]} parts per million, and it allows for {TimeFix.MaxDrift}")),
            Workload = [.. asked.Select(placed => new PlannedOperation(placed.Address, new Invoke(1, new Now())))],
            Clocks = new PhysicalClocks(given["ticks"], Error: 0) { Tick = TimeSpan.FromSeconds(1) },
            Constraint = world => world.All<DaemonState>().All(one => one.State.Polls <= polls),
        };
    }

    private static Scenario Of(Set<NodeId> masters, int wrong, Seq<Placement> others, bool isShown = false) => new()
    {
        Name = Name,
        Illustration = TrueTimeFigures.Illustration,
        Placements =
        [
            .. masters.Select((node, i) =>
                new Placement(TimeMaster.At(node), RoleBinding.Of(new TimeMaster(i < wrong ? WrongBy : 0) { Remembers = isShown }))),
            .. others,
        ],
        Operations = [NowKind],
        Observers = [Order],
        ValidEnd = world => !world.Running<DaemonState>().Any(), // a daemon polls for ever
        Properties =
        [
            new Property.Always(
                HoldsTrueTime, "Once any node has said that a time has passed, none says that it is still to come.",
                world => world.Observed(Order).Violation is null)
            {
                Covers = Coverage.When("answer that follows another", world => world.Observed(Order).WasTested),
                Assumes = [new Premise("most masters are right", (_, faults) => Premise.TooManyFaulty(
                    masters.Take(wrong).Union(masters.Intersect(faults.WrongClocks)).Count(), masters.Count, "masters",
                    (masters.Count - 1) / 2))],
            },
            wrong > 0
                ? new Property.Sometimes("A Master Is Outvoted", "A daemon rejects a master.", world => world.All<DaemonState>().Any(one => !one.State.Outvoted.IsEmpty))
                : new Property.Sometimes("Answers Are Compared", "The time is told twice in a row.", world => world.Observed(Order).WasTested),
        ],
    };
}
