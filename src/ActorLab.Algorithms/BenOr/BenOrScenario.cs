using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using static ActorLab.Algorithms.BenOr.BenOrMessage;

namespace ActorLab.Algorithms.BenOr;

/// <param name="Processes">N, on the nodes n1, n2, ..</param>
/// <param name="T">How many may die: the protocol is for N > 2t.</param>
/// <param name="Coin">0 or 1 for a coin that always shows that, 2 for a fair one.</param>
/// <param name="Drift">How many steps, of which a round has two, processes may be apart in an exploration.</param>
/// <param name="Crashes">How many may crash in an exploration.</param>
/// <param name="Inputs">In the order of the processes; empty for any.</param>
/// <param name="Rounds">How many rounds it claims to need at most, on average over simulated runs; 0 for no claim.</param>
/// <param name="Liars">How many of the last processes are traitors, which protocol A is not made for.</param>
/// <param name="Betrayal">What they do.</param>
public sealed record BenOrOptions(
    int Processes = 3, int T = 1, int Coin = BenOrOptions.FairCoin, int Drift = 2, int Crashes = 0, Seq<int> Inputs = default,
    int Rounds = 0, int Liars = 0, Betrayal Betrayal = Betrayal.Anything)
{
    public const int FairCoin = 2;
}

/// <summary>Ben-Or's protocol over a network that loses nothing.</summary>
public static class BenOrScenario
{
    public static readonly ScenarioFamily Family = new(
        "ben-or",
        "Ben-Or's randomized consensus: no schedule can hold off a decision forever, but a schedule and an unlucky coin can.",
        [
            new ScenarioParameter("processes", "how many processes", 3, 1, 9),
            new ScenarioParameter("t", "how many may die; the protocol is for processes > 2t", 1, 0, 4),
            new ScenarioParameter("coin", "0 or 1 for a coin that always shows that, 2 for a fair one", 2, 0, 2),
            new ScenarioParameter("drift", "how many steps, two to a round, processes may be apart in an exploration", 2, 1, 8),
            new ScenarioParameter("crashes", "how many may crash in an exploration", 0, 0, 2),
            new ScenarioParameter("rounds", "lab simulate --runs checks that this many rounds are enough on average; 0 for no check", 0, 0, BenOrRounds.Max - 1),
            new ScenarioParameter("liars", "how many of the last processes lie, which the protocol is not made for", 0, 0, 2),
            new ScenarioParameter("betrayal", "what liars say: 0 anything, 1 nothing, 2 the truth to every second one, 3 what they heard, 4 only lies", 0, 0, 4),
        ],
        arguments => Of(OptionsOf(arguments)))
    {
        Paper = "Ben-Or, Another Advantage of Free Choice, 1983",
    };

    internal static BenOrOptions OptionsOf(ScenarioArguments given) =>
        new(given["processes"], given["t"], given["coin"], given["drift"], given["crashes"],
            Rounds: given["rounds"], Liars: given["liars"], Betrayal: (Betrayal)given["betrayal"]);

    public static Scenario Of(BenOrOptions options) => Of(options, (all, t, coin, inputs) => new BenOrProcess(all, t, coin, inputs));

    internal static Scenario Of(BenOrOptions options, Func<Seq<Address>, int, Seq<int>, Seq<int>, BenOrProcess> process)
    {
        if (options.T > Math.Max(0, options.Processes - 2))
        {
            throw new ArgumentException(
                $"With t={options.T} of {options.Processes} processes nobody would wait for anybody else: use at most t={Math.Max(0, options.Processes - 2)}.");
        }

        if (options.Liars >= options.Processes)
        {
            throw new ArgumentException($"liars={options.Liars} leaves none of {options.Processes} processes to agree: use fewer.");
        }

        var processes = NodeId.Range(options.Processes).Select(node => new Address(node, "process")).ToSeq();
        Seq<int> coin = options.Coin == BenOrOptions.FairCoin ? [0, 1] : [options.Coin];
        var properties = ConsensusProperties.All.AlsoAssuming(Premises.EnoughNodes(options.Processes, 2, options.T));
        var scenario = new Scenario
        {
            Name = "ben-or",
            Illustration = BenOrFigures.Illustration,
            Placements = processes
                .Select(at => new Placement(at, RoleBinding.Of(process(processes, options.T, coin, options.Inputs)))).ToSeq(),
            Properties = options.Rounds == 0 ? properties : properties.Add(BenOrRounds.AtMost(options.Rounds)),
            ValidEnd = ValidEnds.Fulfilling(ConsensusProperties.All),
            Network = new Network(NoOpDeliversVanish: true),
            Faults = new FaultBudget(Crashes: options.Crashes),
            Fairness = [Fairness.EveryDelivery, Fairness.EveryTimer],
            Decision = ConsensusProperties.DecisionOf,
            Normalisation = Rounds,
            Constraint = world => IsWithin(world, options.Drift),
        };
        return processes.Skip(processes.Count - options.Liars)
            .Aggregate(scenario, (among, liar) => among.WithTraitor<BenOrMessage>(liar, BenOrLies.Any, options.Betrayal));
    }

    /// <summary>Rounds count from the slowest undecided process: nothing in the protocol depends on how many went by.</summary>
    private static Normalisation Rounds { get; } = new(
        value => value is BenOrState { At: { } at } ? Math.Max(0, at.Round - 1) : null,
        (value, by) => value switch
        {
            BenOrState { At: { } at } state => state with
            {
                At = Shifted(at, by),
                Heard = state.Heard.ToMap(heard => Shifted(heard.Key, by), heard => heard.Value),
            },
            Report report => report with { Round = report.Round - by },
            Proposal proposal => proposal with { Round = proposal.Round - by },
            _ => value,
        });

    private static Position Shifted(Position position, int by) => position with { Round = position.Round - by };

    private static bool IsWithin(IWorld world, int drift)
    {
        var steps = world.All<BenOrState>().Where(process => process.State.At is not null)
            .Select(process => process.State.At!.Value)
            .Select(at => (at.Round * 2) + (at.Step == BenOrStep.Proposals ? 1 : 0)).ToList();
        return steps.Count == 0 || steps.Max() - steps.Min() <= drift;
    }
}
