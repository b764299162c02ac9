using ActorLab.Algorithms.BenOr;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Tests.Simulation;

/// <summary>Claims about many runs, on coins whose odds are known.</summary>
public sealed class OddsTests
{
    private static readonly SimulationOptions Short = new() { VirtualTime = TimeSpan.FromMilliseconds(1) };

    [Theory]
    [InlineData(0.15, true)]
    [InlineData(0.05, false)]
    [InlineData(0.1, null)]
    [Trait("Tier", "CI")]
    public void A_frequency_holds_or_not_or_is_not_decided(double limit, bool? holds)
    {
        var estimate = Estimate(Coin.Scenario(1, 9, 1, Heads(Limit.AtMost(limit))), 2_000);
        Assert.Equal(holds, estimate.Holds);
        Assert.Equal(holds is null ? null : !holds, Estimate(Coin.Scenario(1, 9, 1, Heads(Limit.AtLeast(limit))), 2_000).Holds);
        Assert.InRange(0.1, estimate.Low, estimate.High);
        Assert.InRange(estimate.Observed!.Value, 0.08, 0.12);
        Assert.Equal(1, Coin.StateIn(Simulator.Run(Coin.Scenario(1, 9), Short with { Seed = estimate.Example!.Value }).World).Heads);
    }

    [Fact]
    public void As_many_more_runs_as_it_says_decide_it()
    {
        var scenario = Coin.Scenario(1, 9, 1, Heads(Limit.AtMost(0.14)));
        var first = Estimate(scenario, 200);
        Assert.Null(first.Holds);
        Assert.InRange(first.More!.Value, 100, 20_000);
        Assert.True(Estimate(scenario, (int)(200 + (2 * first.More.Value))).Holds); // twice: it is a guess from 200 runs
    }

    [Fact]
    public void A_mean_is_that_of_the_last_worlds()
    {
        // Ten tosses with one half each: 5 heads on average, with a variance of 2.5.
        var mean = new Property.Mean("Half", "Half of them.", world => Coin.StateIn(world).Heads, 10, Limit.AtMost(5.5));
        var estimate = Estimate(Coin.Scenario(1, 1, 10, mean), 600);
        Assert.True(estimate.Holds);
        Assert.InRange(5, estimate.Low, estimate.High);
        Assert.InRange(estimate.High - estimate.Low, 0.1, 0.8);
    }

    [Fact]
    public void The_number_of_threads_makes_no_difference()
    {
        var scenario = Coin.Scenario(2, 3, 7, Heads(Limit.AtMost(0.5)), new Property.Mean(
            "A third", "A number that no double has.", world => Coin.StateIn(world).Heads / 3.0, 3, Limit.AtMost(1)));
        var alone = Simulator.RunMany(scenario, Short, Seeds.Of(300), batch: new BatchOptions { Threads = 1 }).Estimates;
        var together = Simulator.RunMany(scenario, Short, Seeds.Of(300).Reverse(), batch: new BatchOptions { Threads = 8 }).Estimates;
        Assert.Equal(2, alone.Count);
        Assert.Equal(alone, together);
    }

    [Fact]
    public void A_run_that_was_cut_short_may_count_for_anything()
    {
        // The first turn is the boot; a run of one turn at most has its end cut off.
        var summary = Simulator.RunMany(
            Coin.Scenario(1, 9, 1, Heads(Limit.AtMost(0.5))), Short with { MaxTurns = 1 }, Seeds.Of(100));
        var estimate = summary.Estimates[0];
        Assert.Equal((100, true), (estimate.Runs, estimate.Open is > 80 and < 100)); // those that showed heads are known
        Assert.Equal(1, estimate.High);
        Assert.Null(estimate.Holds);
        Assert.Null(estimate.More);
    }

    [Fact]
    public void A_claim_that_throws_is_a_failure()
    {
        var broken = new Property.Mean("Broken", "It throws.", _ => throw new InvalidOperationException("no such number"), 10, Limit.AtMost(5));
        var summary = Simulator.RunMany(Coin.Scenario(1, 1, 1, broken), Short, Seeds.Of(3));
        Assert.Equal(3, summary.Failed);
        Assert.Contains("Broken: the property itself threw: InvalidOperationException: no such number", summary.Failures[0].Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(1.5)]
    public void A_limit_that_no_runs_can_show_is_refused(double limit) =>
        Assert.Contains("no number of runs can show", Assert.Throws<ArgumentException>(() => Heads(Limit.AtMost(limit))).Message, StringComparison.Ordinal);

    /// <summary>Where half of the processes may die there is no majority among those that are waited for, and the coins are thrown in vain.</summary>
    [Theory]
    [InlineData(3, 1, true)]
    [InlineData(5, 2, true)]
    [InlineData(4, 2, false)]
    [Trait("Tier", "Weekly")]
    public void Ben_Ors_coins_need_few_rounds_unless_half_may_die(int processes, int t, bool holds)
    {
        var scenario = BenOrScenario.Of(new BenOrOptions(processes, t, Rounds: 4));
        var estimate = Estimate(scenario, 500, new SimulationOptions { VirtualTime = TimeSpan.FromMilliseconds(200) });
        Assert.True(estimate.Holds == holds, $"{estimate}");
    }

    private static Property Heads(Limit limit) =>
        new Property.Frequency("Heads", "Heads come so often.", world => Coin.StateIn(world).Heads > 0, limit);

    private static Estimate Estimate(Scenario scenario, int runs, SimulationOptions? options = null) =>
        Simulator.RunMany(scenario, options ?? Short, Enumerable.Range(1, runs).Select(seed => (long)seed)).Estimates.Single();
}
