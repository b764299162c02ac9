using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Tests.Simulation;

namespace ActorLab.Tests.Core;

/// <summary>Choices by weight: how often in the simulator and on the cluster, whether at all in the checker.</summary>
public sealed class WeightTests
{
    private static readonly Address Here = Address.Parse("n1/coin");

    [Fact]
    public void The_simulator_draws_by_weight()
    {
        var result = Simulator.Run(Coin.Scenario(1, 9, 100_000), new SimulationOptions { Seed = 1, VirtualTime = TimeSpan.FromSeconds(1) });
        var state = Coin.StateIn(result.World);
        Assert.Equal(100_000, state.Heads + state.Tails);
        Assert.InRange(state.Heads, 10_000 - 475, 10_000 + 475); // five standard deviations, of 95 each
    }

    [Fact]
    public void A_run_with_weights_is_the_same_from_its_decisions()
    {
        var options = new SimulationOptions { Seed = 7, VirtualTime = TimeSpan.FromSeconds(1), RecordDecisions = true };
        var drawn = Simulator.Run(Coin.Scenario(3, 4, 50), options);
        var again = Simulator.Run(Coin.Scenario(3, 4, 50), options with { Seed = 8, Replay = drawn.Decisions });
        Assert.Equal(Coin.StateIn(drawn.World), Coin.StateIn(again.World));
        Assert.NotEqual(Coin.StateIn(drawn.World), Coin.StateIn(Simulator.Run(Coin.Scenario(3, 4, 50), options with { Seed = 8 }).World));
    }

    [Fact]
    public void The_checker_takes_every_option_that_has_a_weight_once()
    {
        var result = ModelChecker.Check(Coin.Scenario(1, 30, 2), new CheckOptions());
        Assert.Equal(3, result.Distinct); // none, one or both show heads; the edge never comes up
        Assert.InRange(result.Turns, 4, 8); // four ways, not one for each part of a weight: that would be 961
    }

    [Fact]
    public void A_recorded_choice_is_taken_again()
    {
        var dice = new WrittenDown();
        var binding = RoleBinding.Of(new Coin(2, 5, 40));
        var drawn = binding.Boot(NoDisk.Instance, new TurnContext(Here, dice, () => default));
        var again = binding.Boot(NoDisk.Instance, new TurnContext(Here, new ReplayedDice([.. dice.Taken]), () => default));
        Assert.Equal(drawn.State, again.State);
        Assert.Equal(80, dice.Taken.Count);
        Assert.All(dice.Taken.Where((_, i) => i % 2 == 1), options => Assert.Equal(7, options));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(-1, 2)]
    [InlineData(int.MaxValue, 1)]
    public void Weights_that_make_no_odds_are_refused(int heads, int tails)
    {
        var refused = Assert.Throws<ArgumentException>(() =>
            RoleBinding.Of(new Coin(heads, tails)).Boot(NoDisk.Instance, new TurnContext(Here, new WrittenDown(), () => default)));
        Assert.Contains($"The weights {heads}, {tails}, 0 do not fit", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void What_has_only_one_way_needs_no_dice() =>
        Assert.Equal(new CoinState(5, 0, 0), RoleBinding.Of(new Coin(1, 0, 5)).Boot(NoDisk.Instance, new TurnContext(Here, new ReplayedDice([]), () => default)).State);

    /// <summary>As a node of the cluster does: what came, of how many.</summary>
    private sealed class WrittenDown : IChoices
    {
        private readonly Random _random = new(5);

        public List<int> Taken { get; } = [];

        public int Next(int options)
        {
            Taken.Add(_random.Next(options));
            Taken.Add(options);
            return Taken[^2];
        }
    }
}
