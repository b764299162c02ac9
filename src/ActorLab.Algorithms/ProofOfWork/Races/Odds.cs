namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The formulas that races are compared with. The attacker has the share q of the power, and the seller waits for z confirmations.</summary>
public static class Odds
{
    /// <summary>The gambler's ruin: the chance of ever making up a deficit.</summary>
    public static double CatchUp(double q, int deficit) => q >= 0.5 || deficit <= 0 ? 1 : Math.Pow(q / (1 - q), deficit);

    /// <summary>The attacker's progress during z honest blocks is negative binomial. A tie counts as a success.</summary>
    public static double Exact(double q, int z) => Success(q, z, z * Math.Log(1 - q), k => q * (z + k - 1) / k);

    /// <summary>Section 11 assumes that the z honest blocks take exactly their average time, which makes the progress Poisson.</summary>
    public static double Poisson(double q, int z) => Success(q, z, -z * q / (1 - q), k => z * q / (1 - q) / k);

    /// <summary>The fewest confirmations that bring the odds below a risk; null if no number does.</summary>
    public static int? Enough(Func<double, int, double> odds, double q, double risk) =>
        q >= 0.5 ? null : Enumerable.Range(0, int.MaxValue).First(z => odds(q, z) < risk);

    /// <summary>The share of the power above which selfish mining pays.</summary>
    public static double SelfishThreshold(double gamma) => (1 - gamma) / (3 - (2 * gamma));

    /// <summary>A selfish pool's share of the blocks in the long run, according to Eyal and Sirer.</summary>
    public static double SelfishRevenue(double q, double gamma) => q >= 0.5
        ? 1
        : ((q * (1 - q) * (1 - q) * ((4 * q) + (gamma * (1 - (2 * q))))) - (q * q * q)) / (1 - (q * (1 + ((2 - q) * q))));

    /// <summary>Sums over the attacker's progress k, from log P(0) and the ratio P(k) / P(k - 1). Logarithms keep long waits from underflowing.</summary>
    private static double Success(double q, int z, double logChance, Func<int, double> ratio)
    {
        var failure = 0.0;
        for (var k = 0; k < z; k++)
        {
            failure += Math.Exp(logChance) * (1 - CatchUp(q, z - k));
            logChance += Math.Log(ratio(k + 1));
        }

        return Math.Max(0, 1 - failure);
    }
}
