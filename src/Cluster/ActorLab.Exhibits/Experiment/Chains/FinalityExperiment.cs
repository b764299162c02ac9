using System.CommandLine;
using ActorLab.Algorithms.Casper;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Exhibits.Experiment;

/// <summary><c>lab experiment finality</c>: Casper's bounds from both sides, one coin apart, in the simulator.</summary>
internal sealed class FinalityExperiment : IExperiment
{
    private static readonly NodeId Left = new("n1"), Right = new("n2"), Cheat = new("n3");
    private static readonly TimeSpan Phase = TimeSpan.FromSeconds(4);

    private readonly Option<int> _seed = RaceTrack.SeedSwitch();

    public string Name => "finality";

    public string Question => "What can a third of the stake do, and what does it cost?";

    public IEnumerable<Option> Options => [_seed];

    public Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped)
    {
        var seed = given.GetValue(_seed);
        Row[] rows =
        [
            Play(Conduct.Abstain, 100, slashing: true, seed),
            Play(Conduct.Abstain, 101, slashing: true, seed),
            Play(Conduct.EveryFork, 99, slashing: false, seed),
            Play(Conduct.EveryFork, 99, slashing: true, seed),
            Play(Conduct.EveryFork, 100, slashing: true, seed),
        ];
        output.Line("n1 and n2 are honest and have 100 coins at stake each. When n3 backs both forks, their link is cut and later healed.");
        output.Table(
            ["n3", "its stake", "slashing", Column.Right("blocks"), "finality", Column.Right("n1 gains"), Column.Right("n2 gains"), Column.Right("n3 gains")],
            rows.Select(row => (Cell[])[row.Conduct, $"{row.Deposit} of {200 + row.Deposit}", row.Slashing, row.Blocks, row.Finality, .. row.Gains]));
        output.Line($"Blocks and gains are those of n1's chain, with seed {seed}.");
        return Task.FromResult(new Findings(new { seed, rows }, []));
    }

    internal static Row Play(Conduct conduct, int deposit, bool slashing, long seed)
    {
        var scenario = StakeScenario.Family.With(("validators", 3), ("epoch", 2), ("deposit", deposit), ("slashing", slashing ? 1 : 0));
        var run = new SimulationRun(scenario, new SimulationOptions { Seed = seed });
        run.Operate(Validator.At(Cheat), new Invoke(1, new StakeCommand.Behave(conduct)));
        if (conduct == Conduct.EveryFork)
        {
            run.Strike(new FaultAction.Cut(Partition.Bridge([Left, Right, Cheat], Cheat)));
            run.RunFor(Phase);
            run.Strike(new FaultAction.Heal());
        }

        run.RunFor(Phase);
        var state = run.Violation is null ? (ValidatorState)run.World.StateAt(Validator.At(Left)) : throw new CommandFailed($"{run.Violation}");
        return new Row(
            conduct == Conduct.Abstain ? "abstains" : "backs both forks", deposit, slashing, state.Tree.Head.Height,
            StakeProperties.Conflicts(run.World).Any() ? "conflicting" : state.Finalized.Epoch == 0 ? "stopped" : "advances",
            [.. state.Registry.Balances.Select(one => one.Value + state.Registry.DepositOf(one.Key) - StakeRules.Endowment)]);
    }

    internal sealed record Row(string Conduct, int Deposit, bool Slashing, int Blocks, string Finality, IReadOnlyList<long> Gains);
}
