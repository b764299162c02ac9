using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Tests.Checking;
using ActorLab.Tests.Simulation;

namespace ActorLab.Tests.Works;

/// <summary>Long computations that hosts do for roles: they end, are cancelled, and are forgotten in a crash.</summary>
public sealed class WorkTests
{
    [Theory]
    [InlineData(0, false)]
    [InlineData(1, false)]
    [InlineData(0, true)]
    public void In_the_checker_a_work_ends_at_any_moment(int crashes, bool rounds)
    {
        var scenario = Miner.Of(2, bits: 4) with
        {
            Faults = new FaultBudget(crashes),
            Timing = rounds ? Timing.SynchronousRounds : Timing.Asynchronous,
            ValidEnd = crashes > 0 ? ValidEnds.Anywhere : Miner.Of(2, 4).ValidEnd,
        };
        var result = ModelChecker.Check(scenario);
        Assert.True(result.Passed, $"{result.Failure} {result.Counterexample}");
        Assert.Equal(new NaiveExplorer(scenario).Count(), (result.Distinct, result.Generated));
    }

    [Fact]
    public void In_the_simulator_a_work_takes_its_time_and_whoever_is_slower_gives_up()
    {
        var options = new SimulationOptions
        {
            VirtualTime = TimeSpan.FromSeconds(1),
            WorkSlice = Wait.Millis(10, 30), // a search has some 16 slices
            Faults = new FaultOptions { CrashEvery = TimeSpan.FromMilliseconds(100), PauseEvery = TimeSpan.FromMilliseconds(100) },
        };
        var summary = Simulator.RunMany(Miner.Of(3, bits: 14), options, Seeds.Of(300));
        summary.RequireHolds(Seeds.Reproduce(nameof(WorkTests)));
        Assert.True(!Seeds.All || summary.RunsThatReached("Race") is > 0 and < 150, $"{summary}");

        var run = Enumerable.Range(1, 300)
            .Select(seed => Simulator.Run(Miner.Of(3, bits: 14), options with { Seed = seed, Record = true, RecordDecisions = true }))
            .First(run => run.Trace.Any(one => one.Text == "gives up NonceSearch"));
        Assert.Equal(run.TraceHash, Simulator.Run(Miner.Of(3, bits: 14), options with { Seed = 7_777, Replay = run.Decisions }).TraceHash);
    }

    [Fact]
    public void A_role_that_does_not_hear_of_the_end_may_not_begin()
    {
        var deaf = new Scenario { Name = "deaf", Placements = [new Placement(Toys.Speaker, RoleBinding.Of(new Deaf()))] };
        Assert.Contains("let it implement IWorks", ModelChecker.Check(deaf).Failure!.Message, StringComparison.Ordinal);
    }

    private sealed class Deaf : IRole<MinerState, NoDisk, MinerMessage>
    {
        public NoDisk EmptyDisk => NoDisk.Instance;

        public MinerState Boot(NoDisk disk, Turn<MinerMessage> turn)
        {
            turn.Start(new NonceSearch(turn.Self.Node, 1));
            return new MinerState(null, null, null);
        }

        public MinerState Receive(MinerState state, Address sender, MinerMessage message, Turn<MinerMessage> turn) => state;
    }

    [Fact]
    public void A_story_tells_what_was_begun_given_up_and_found()
    {
        var scenario = Miner.Of(2, bits: 4) with
        {
            Properties = [new Property.Always("Alone", "Nobody is faster.", world => world.All<MinerState>().All(
                miner => miner.State.By is not { } by || by == miner.Address.Node))],
        };
        var story = ModelChecker.Check(scenario).Counterexample!;
        var text = $"{story}";
        Assert.Contains("n1/miner is done with NonceSearch { ", text, StringComparison.Ordinal);
        Assert.Equal(text, $"{ModelChecker.Replay(scenario, story.Ordinals)}");
    }
}
