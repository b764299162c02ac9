using ActorLab.Simulation;

namespace ActorLab.Tests.Simulation;

/// <summary>The statistics against numbers that others computed, and against their own promise, which is computed exactly.</summary>
public sealed class ConfidenceSequenceTests
{
    /// <summary>Levels that csm (P. Khuong, BSD licence), another implementation of the interval, gives in its examples; it rounds them up by less than 1e-2.</summary>
    [Theory]
    [InlineData(10, 1, 0.05, 1.243108442750477)]
    [InlineData(100_000, 100, 0.05, -4624.756745998)]
    [InlineData(1_000_000, 990_596, 0.99, -9.977077184266818)]
    [InlineData(1_000_000, 990_597, 0.99, -10.039129993485403)]
    public void The_evidence_is_that_of_another_implementation(long tosses, long heads, double mean, double level) =>
        Assert.Equal(-level, new ConfidenceSequence([tosses - heads, heads], 0.01).Evidence(mean), 0.01);

    /// <summary>Clopper and Pearson's intervals are for a single look at a number of runs that was fixed before: looking again costs something.</summary>
    [Theory]
    [InlineData(3, 20, 0.05, 0.0321, 0.3789)]
    [InlineData(42, 100, 0.05, 0.3220, 0.5229)]
    [InlineData(85, 120, 0.01, 0.5904, 0.8092)]
    public void The_interval_is_a_little_wider_than_the_exact_one_for_a_single_look(int heads, int tosses, double error, double low, double high)
    {
        var interval = new ConfidenceSequence([tosses - heads, heads], error);
        Assert.InRange(interval.Low, low - 0.08, low);
        Assert.InRange(interval.High, high, high + 0.15);
    }

    [Fact]
    public void Without_a_single_success_the_end_of_the_interval_is_known()
    {
        // (n + 1) (1 - p)^n = error
        var none = new ConfidenceSequence([500, 0], 0.01);
        Assert.Equal(0, none.Low);
        Assert.Equal(1 - Math.Pow(0.01 / 501, 1.0 / 500), none.High, 1e-9);
        Assert.Equal((0.0, 1.0), (new ConfidenceSequence([0, 0], 0.01).Low, new ConfidenceSequence([0, 0], 0.01).High));
    }

    /// <summary>Every sequence of tosses, with its probability: in how many does the interval miss the truth at any moment?</summary>
    [Theory]
    [InlineData(0.5)]
    [InlineData(0.1)]
    [InlineData(0.01)]
    public void Whoever_looks_after_every_toss_is_wrong_no_more_often_than_stated(double truth)
    {
        const int Tosses = 600;
        const double Error = 0.05;
        var (still, wrong) = (new double[Tosses + 2], 0.0); // by heads so far: never wrong up to here
        still[0] = 1;
        for (var toss = 1; toss <= Tosses; toss++)
        {
            for (var heads = toss; heads >= 0; heads--)
            {
                still[heads] = (still[heads] * (1 - truth)) + (heads > 0 ? still[heads - 1] * truth : 0);
                if (still[heads] > 0 && new ConfidenceSequence([toss - heads, heads], Error).Evidence(truth) >= -Math.Log(Error))
                {
                    wrong += still[heads];
                    still[heads] = 0;
                }
            }
        }

        Assert.InRange(wrong, 0.003, Error);
    }

    /// <summary>The same for numbers that are 0, a half or 1.</summary>
    [Theory]
    [InlineData(0.1, 0.6)]
    [InlineData(0.7, 0.25)]
    public void The_same_is_true_of_a_mean(double ofNone, double ofHalf)
    {
        const int Numbers = 50;
        const double Error = 0.2;
        var (truth, wrong) = ((ofHalf / 2) + (1 - ofNone - ofHalf), 0.0);
        var still = new Dictionary<(int None, int Half), double> { [(0, 0)] = 1 };
        for (var count = 1; count <= Numbers; count++)
        {
            var next = new Dictionary<(int None, int Half), double>();
            foreach (var ((none, half), probability) in still)
            {
                next[(none + 1, half)] = next.GetValueOrDefault((none + 1, half)) + (probability * ofNone);
                next[(none, half + 1)] = next.GetValueOrDefault((none, half + 1)) + (probability * ofHalf);
                next[(none, half)] = next.GetValueOrDefault((none, half)) + (probability * (1 - ofNone - ofHalf));
            }

            foreach (var (none, half) in next.Keys.ToList())
            {
                if (new ConfidenceSequence([none, half, count - none - half], Error).Evidence(truth) >= -Math.Log(Error))
                {
                    wrong += next[(none, half)];
                    next.Remove((none, half));
                }
            }

            still = next;
        }

        Assert.InRange(wrong, 0.003, Error);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(5, 3.1780538303479458)] // ln 4!
    [InlineData(10, 12.801827480081469)] // ln 9!
    [InlineData(101, 363.73937555556349)] // ln 100!
    public void The_gamma_function_has_its_known_values(double x, double expected) =>
        Assert.Equal(expected, ConfidenceSequence.LogGamma(x), 1e-11 * Math.Max(1, expected));
}
