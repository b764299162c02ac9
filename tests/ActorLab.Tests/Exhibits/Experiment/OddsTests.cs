using ActorLab.Algorithms.Nakamoto;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Exhibits.Experiment;
using ActorLab.Simulation;

namespace ActorLab.Tests.Nakamoto;

/// <summary>Seeds count from 1, so these never vary. For other seeds, each margin has an error probability of 1 %.</summary>
public sealed class OddsTests
{
    [Fact]
    [Trait("Tier", "CI")]
    public async Task Double_spending_follows_the_exact_odds()
    {
        var races = await Run(new DoubleSpend(20, 3), 500);
        Assert.Equal([500, 214, 106, 62], Enumerable.Range(0, 4).Select(z => races.Count(race => race.Outrun >= z))); // The margin alone is wide.
        Assert.All(Enumerable.Range(0, 4), z =>
            Assert.Equal(Odds.Exact(0.2, z), races.Count(race => race.Outrun >= z) / 500.0, DoubleSpendExperiment.MarginOf(500)));
    }

    [Fact]
    public void The_exact_odds_have_their_closed_forms()
    {
        Assert.Equal(2 * 0.3, Odds.Exact(0.3, 1), 1e-12);
        Assert.Equal((6 * 0.3 * 0.3) - (4 * 0.3 * 0.3 * 0.3), Odds.Exact(0.3, 2), 1e-12);
        Assert.Equal(1, Odds.Exact(0.5, 100));
        Assert.All([0, 0.5, 0.9], gamma => Assert.Equal(Odds.SelfishThreshold(gamma), Odds.SelfishRevenue(Odds.SelfishThreshold(gamma), gamma), 1e-12));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [Trait("Tier", "CI")]
    public async Task A_long_race_tells_how_a_shorter_wait_would_have_ended(int z) => Assert.Equal(
        (await Run(new DoubleSpend(30, z), 40)).Select(race => race.IsReversed), (await Run(new DoubleSpend(30, 6), 40)).Select(race => race.Outrun >= z));

    [Fact]
    [Trait("Tier", "CI")]
    public async Task A_majority_always_wins() => Assert.All(await Run(new DoubleSpend(60, 10), 40), race => Assert.True(race.IsReversed));

    [Fact]
    [Trait("Tier", "CI")]
    public void The_simulator_decides_the_claims_about_frequency()
    {
        var scenario = RaceScenario.DoubleSpending.With(("share", 20), ("confirmations", 1), ("within", 25));
        var summary = Simulator.RunMany(scenario, new SimulationOptions { Quiet = TimeSpan.FromSeconds(9) }, Enumerable.Range(1, 150).Select(seed => (long)seed));
        Assert.Equal([true, true], summary.Estimates.Select(estimate => estimate.Holds));
    }

    [Fact]
    public void A_baton_that_arrives_twice_is_passed_on_once()
    {
        var scenario = RaceScenario.DoubleSpending.With(("blocks", 20));
        var twice = FaultOptions.None with { Messages = new MessageFaults { Duplicate = 0.5, Reorder = 0.5 } };

        foreach (var seed in Enumerable.Range(1, 20))
        {
            var run = Simulator.Run(scenario, new SimulationOptions { Seed = seed, Faults = twice });

            Assert.Null(run.Violation);
            Assert.Equal(Outcome.Ok, Assert.Single(run.History.Operations).Outcome);
        }
    }

    [Theory]
    [InlineData(20, 0, "loses")]
    [InlineData(25, 100, "pays")]
    [Trait("Tier", "CI")]
    public async Task Selfish_mining_pays_only_above_its_threshold(int share, int gamma, string verdict)
    {
        var attack = new SelfishMine(share, gamma, 400);
        var row = SelfishMiningExperiment.RowOf(attack, await Run(attack, 10));
        Assert.Equal(verdict, row.Verdict);
        Assert.Equal(row.Formula, row.Measured, row.Margin);
    }

    [Theory]
    [InlineData("experiment double-spend --share 100", 2)]
    [InlineData("experiment selfish-mining --shares 30,100", 2)]
    [InlineData("simulate double-spend --set share=100", 2)]
    [InlineData("experiment double-spend --share 99 --confirmations 1 --races 1 --json", 0)]
    public async Task A_share_is_below_100(string line, int code) => Assert.Equal(code, await LabCommandLine.Run(line.Split(' '), new StringWriter()));

    private static async Task<RaceResult[]> Run(Attack attack, int races)
    {
        await using var track = await RaceTrack.Open(TemporaryPage.Start, onCluster: false, seed: 1, CancellationToken.None);
        return await track.Run(attack, races, new ExperimentOutput(_ => { }), CancellationToken.None);
    }
}
