using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.Liars;
using ActorLab.Core;

namespace ActorLab.Algorithms.BenOr;

/// <summary>Protocol B with traitors, for the checker and the simulator.</summary>
public static class ByzantineScenario
{
    private const string Name = "ben-or-byzantine";

    public static readonly ScenarioFamily Family = new ScenarioFamily(
        Name,
        "Ben-Or's consensus among processes that may lie.",
        [
            new("processes", "how many processes", 6, 2, 9),
            new("t", "how many may lie; the protocol is for processes > 5t", 1, 0, 4),
            new("ones", "how many of the last processes have the input 1, the others 0; -1 for any inputs", 0, -1, 9),
            .. StoreLies.Parameters(BenOrLies.Strategies([])),
        ],
        given => With(given, (all, t, inputs) => new ByzantineProcess(all, t, inputs)))
    {
        Paper = BenOrScenario.Family.Paper,
    }.WithDefault("strategy", 3);

    internal static Scenario With(ScenarioArguments given, Func<Seq<Address>, int, Seq<int>, ByzantineProcess> process)
    {
        var (n, ones) = (given["processes"], given["ones"]);
        if (ones > n)
        {
            throw new ArgumentException($"ones={ones} is more than the number of processes, {n}.");
        }

        var inputs = Enumerable.Range(0, ones < 0 ? 0 : n).Select(i => i < n - ones ? 0 : 1).ToSeq();
        var loyal = BenOrScenario.Of(new BenOrOptions(n, given["t"]), (all, t, _, _) => process(all, t, inputs)) with
        {
            Name = Name,
            Properties = Seq.Of(ConsensusProperties.Agreement, ConsensusProperties.Validity, AllDecide)
                .OnlyAssuming(Premise.AtMostTraitors(given["t"]), Premises.EnoughNodes(n, 5, given["t"]), Premise.DurableDisks),
            Constraint = TakeTurns,
        };
        var strategies = BenOrLies.Strategies(loyal.Nodes);
        return loyal.WithTurncoats(Host.Role, strategies, StoreLies.TraitorsOf(given, loyal.Nodes, strategies));
    }

    private static Property AllDecide => new Property.Sometimes(
        "All Decide", "There is a run in which every loyal process decides.", world => world.All<BenOrState>().All(one => one.State.Disk.Decided is not null));

    /// <summary>
    /// What a process does in a step depends only on which N - t messages of that step it hears. So the checker lets one process listen at a
    /// time, the first of the slowest, and still tries every such set.
    /// </summary>
    private static bool TakeTurns(IWorld world) => world.All<BenOrState>().Where(one => one.State.At is not null).OrderBy(one => one.State.At).Index()
        .All(one => one.Item.State.Heard.All(step => step.Key == one.Item.State.At && (one.Index == 0 || step.Value.Count == 1)));
}
