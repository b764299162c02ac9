namespace ActorLab.Simulation;

/// <summary>
/// Where the mean of numbers from 0 to 1 lies, after any number of them. The error is that of all moments together: whoever looks after
/// every run, and stops when the result pleases, is wrong no more often.
/// </summary>
/// <param name="counts">How often each number came. They are 0, 1 and what lies between, at equal distances.</param>
/// <param name="error">How likely the true mean may ever be outside.</param>
/// <remarks>
/// Somebody bets against a mean, at odds that are fair if it is the true one. Then the stake grows to 1/error with probability error at most
/// (Ville, 1939), and a mean at which it has is ruled out. For a coin the stake is spread over all other coins evenly, which is Robbins's
/// interval (<i>Statistical Methods Related to the Law of the Iterated Logarithm</i>, 1970): (n + 1) C(n, s) p^s (1 - p)^(n - s) above the error.
/// For other numbers the stake is spread over 32 bets, so that one suits the variance. Sums are integers, so threads change no digit.
/// </remarks>
internal sealed class ConfidenceSequence(IReadOnlyList<double> counts, double error)
{
    /// <summary>Bets of all that may be lost, of half of it, of a quarter, ..: one of them is near the best for the spread that the numbers have.</summary>
    private const int Bets = 16;

    private const int Halvings = 40; // of an interval of 1

    private readonly double _enough = -Math.Log(error);
    private readonly double _count = counts.Sum();
    private readonly (double Number, double Count)[] _numbers =
        [.. counts.Select((count, i) => (i / (counts.Count - 1.0), count)).Where(number => number.count > 0)];

    /// <summary>Of the numbers.</summary>
    public double Mean => _count == 0 ? 0.5 : _numbers.Sum(number => number.Number * number.Count) / _count;

    /// <summary>The smallest mean that is not ruled out.</summary>
    public double Low => Edge(0);

    /// <summary>The largest mean that is not ruled out.</summary>
    public double High => Edge(1);

    /// <summary>Whether the true mean is below; false where it is not known to be.</summary>
    public bool IsBelow(double limit) => _count > 0 && Mean < limit && Evidence(limit) >= _enough;

    /// <summary>Whether the true mean is above; false where it is not known to be.</summary>
    public bool IsAbove(double limit) => _count > 0 && Mean > limit && Evidence(limit) >= _enough;

    /// <summary>The logarithm of what a stake of 1 has grown to by bets against a mean.</summary>
    public double Evidence(double mean) => counts.Count == 2 ? OfCoin(mean) : OfNumbers(mean);

    /// <summary>ln Γ(x) for x of 1 or more: Stirling's series, from 10 on, where its next term is below 1e-13.</summary>
    internal static double LogGamma(double x)
    {
        var product = 1.0;
        for (; x < 10; x++)
        {
            product *= x;
        }

        var square = 1 / (x * x);
        var series = ((1.0 / 12) - (square * ((1.0 / 360) - (square * ((1.0 / 1260) - (square * ((1.0 / 1680) - (square / 1188)))))))) / x;
        return ((x - 0.5) * Math.Log(x)) - x + (Math.Log(2 * Math.PI) / 2) + series - Math.Log(product);
    }

    /// <summary>The evidence grows from the observed mean towards both ends.</summary>
    private double Edge(double outside)
    {
        var inside = Mean;
        if (_count == 0 || inside == outside || Evidence(outside) < _enough)
        {
            return outside;
        }

        for (var i = 0; i < Halvings; i++)
        {
            var middle = (inside + outside) / 2;
            (inside, outside) = Evidence(middle) < _enough ? (middle, outside) : (inside, middle);
        }

        return outside;
    }

    private double OfCoin(double mean)
    {
        var (tails, heads) = (counts[0], counts[1]);
        return LogGamma(heads + 1) + LogGamma(tails + 1) - LogGamma(_count + 2) - Times(heads, Math.Log(mean)) - Times(tails, Math.Log(1 - mean));

        static double Times(double number, double log) => number == 0 ? 0 : number * log; // 0^0 is 1
    }

    private double OfNumbers(double mean)
    {
        if (mean is 0 or 1)
        {
            return Mean == mean ? 0 : double.PositiveInfinity; // Only numbers that are all the same have such a mean.
        }

        var stakes = new double[2 * Bets];
        for (var i = 0; i < Bets; i++)
        {
            var part = Math.Pow(2, -i);
            stakes[2 * i] = Stake(part / mean);
            stakes[(2 * i) + 1] = Stake(-part / (1 - mean));
        }

        var most = stakes.Max();
        return double.IsNegativeInfinity(most) ? most : most + Math.Log(stakes.Average(stake => Math.Exp(stake - most)));

        double Stake(double bet) => _numbers.Sum(number => number.Count * Math.Log(Math.Max(0, 1 + (bet * (number.Number - mean)))));
    }
}
