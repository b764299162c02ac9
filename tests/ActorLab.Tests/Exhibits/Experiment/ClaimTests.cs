using ActorLab.Algorithms.Casper;
using ActorLab.Exhibits.Experiment;

namespace ActorLab.Tests.Experiment;

/// <summary>The figures that the experiments on Ben-Or, the shared coin and proof of stake are meant to show.</summary>
public sealed class ClaimTests
{
    [Theory]
    [InlineData(3, 5)]
    [InlineData(4, 9)]
    [InlineData(5, 17)]
    public void An_adversary_holds_out_until_all_coins_fall_alike(int n, int expected)
    {
        var size = BenOrExperiment.Measure(n, 1, 2_000, CancellationToken.None);
        Assert.InRange(size.Adversary.Mean, 0.9 * expected, 1.1 * expected);
        Assert.InRange(size.Random.Mean, 2, 0.7 * expected);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_shared_coin_saves_most_rounds_against_an_adversary(int t)
    {
        // Local coins leave a majority that cannot be hidden in one toss of eight, at both sizes.
        Assert.InRange(SharedCoinExperiment.Measure(t, isShared: false, isAdversary: true, 100, CancellationToken.None).Rounds, 7, 11);
        Assert.InRange(SharedCoinExperiment.Measure(t, isShared: true, isAdversary: true, 100, CancellationToken.None).Rounds, 2, 3);
    }

    [Theory]
    [InlineData(Conduct.Abstain, 100, true, "advances", false)]
    [InlineData(Conduct.Abstain, 101, true, "stopped", false)]
    [InlineData(Conduct.EveryFork, 99, false, "advances", false)]
    [InlineData(Conduct.EveryFork, 99, true, "advances", true)]
    [InlineData(Conduct.EveryFork, 100, true, "conflicting", true)]
    public void A_third_is_the_bound(Conduct conduct, int deposit, bool slashing, string finality, bool loses)
    {
        var row = FinalityExperiment.Play(conduct, deposit, slashing, seed: 1);
        Assert.Equal((finality, loses, true), (row.Finality, row.Gains[2] < 0, row.Blocks > 15));
    }
}
