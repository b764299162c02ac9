using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>Counts runs for one claim about all of them. The order in which they come makes no difference.</summary>
internal sealed class Tally(Property.OfRuns claim)
{
    /// <summary>More than can be asked for.</summary>
    private const long MostRuns = 10_000_000;

    /// <summary>How often each number came: 0 and 1 for a frequency; for a mean the largest number in so many equal parts.</summary>
    private readonly long[] _counts = new long[claim is Property.Frequency ? 2 : 10_001];

    private long _open;
    private long? _example;

    private int Parts => _counts.Length - 1;

    /// <summary>How far a number may be off because it was rounded to a part.</summary>
    private double Rounding => claim is Property.Frequency ? 0 : 0.5 / Parts;

    /// <summary>A run that ended.</summary>
    /// <returns>What is wrong with the claim itself; null as a rule.</returns>
    public string? Add(SimulationResult result)
    {
        if (result.Ending == Ending.OutsideAssumption)
        {
            return null; // The claim speaks of the others.
        }

        try
        {
            Count(result, result.NumberOf(claim));
            return null;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            _open++;
            return $"{claim.Name}: the property itself threw: {error.GetType().Name}: {error.Message}";
        }
    }

    /// <summary>A run that began and was stopped. Long runs are stopped more often than short ones, so it may not just be left out.</summary>
    public void AddStopped() => _open++;

    public TallyPart ToPart() => new(_counts.Index().Where(bucket => bucket.Item > 0).ToDictionary(), _open, _example);

    public void Add(TallyPart part)
    {
        foreach (var (bucket, count) in part.Counts)
        {
            _counts[bucket] += count;
        }

        _open += part.Open;
        _example = _example is null || part.Example < _example ? part.Example : _example;
    }

    public Estimate Estimate()
    {
        var known = _counts.Sum();
        var low = Math.Max(0, Numbers(openAt: 0).Low - Rounding) * claim.Max;
        var high = Math.Min(1, Numbers(openAt: Parts).High + Rounding) * claim.Max;
        return new Estimate(
            claim, known + _open, _open, known == 0 ? null : (double)Sum() / known / Parts * claim.Max, low, high,
            Simulation.Estimate.HoldsWithin(claim.Limit, low, high) is null ? More(known + _open) : null)
        {
            Example = _example,
        };
    }

    private void Count(SimulationResult result, double? known)
    {
        if (known is not { } number)
        {
            _open++;
            return;
        }

        if (double.IsNaN(number) || number < 0)
        {
            throw new ArgumentException($"a run cannot count for {number}: give a number from 0 to {claim.Max}");
        }

        _counts[(int)Math.Round(Math.Min(number / claim.Max, 1) * Parts)]++;
        if (claim is Property.Frequency && number > 0)
        {
            _example = Math.Min(result.Seed, _example ?? long.MaxValue);
        }
    }

    /// <summary>In parts of the largest number: whole ones, which add up to the same in any order.</summary>
    private long Sum() => _counts.Select((count, i) => count * i).Sum();

    /// <summary>What was counted, as if so many times the runs had gone like these.</summary>
    private ConfidenceSequence Numbers(int openAt, double times = 1)
    {
        var counts = Array.ConvertAll(_counts, count => count * times);
        counts[openAt] += _open * times;
        return new ConfidenceSequence(counts, claim.Error);
    }

    /// <summary>How many more runs would decide; null where none would. It is a guess: two digits are enough.</summary>
    private long? More(long runs)
    {
        if (runs == 0)
        {
            return null;
        }

        var (few, enough) = (runs, runs);
        while (!Decides(enough))
        {
            if (enough >= MostRuns)
            {
                return null;
            }

            (few, enough) = (enough, Math.Min(2 * enough, MostRuns));
        }

        while (enough - few > Math.Max(1, enough / 50))
        {
            var middle = few + ((enough - few) / 2);
            (few, enough) = Decides(middle) ? (few, middle) : (middle, enough);
        }

        return enough - runs;

        bool Decides(long all) =>
            Numbers(openAt: 0, (double)all / runs).IsAbove((claim.Limit.Value / claim.Max) + Rounding)
            || Numbers(openAt: Parts, (double)all / runs).IsBelow((claim.Limit.Value / claim.Max) - Rounding);
    }
}
