using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <summary>The works under way at a place, as sets with numbers, and what comes of each: they are data, so that is known when they begin.</summary>
internal sealed class WorkSets(int places)
{
    /// <summary>The number of the empty set.</summary>
    public const int None = 0;

    /// <summary>About as long as a user may wait for the first step of a check.</summary>
    private const long MostSlices = 1 << 16;

    private readonly Interner<object> _ends = new();
    private readonly LongMap _after = new();
    private readonly LongMap _at = new();
    private readonly List<int[]> _known = [];

    public long Bytes => Sets.Bytes + _ends.Bytes + _after.Bytes + _at.Bytes;

    public Interner<object> Sets { get; } = Started();

    /// <summary>Where a work ends, and with what.</summary>
    public (int Place, IWork Done) this[int number] => (number % places, (IWork)_ends[number / places]);

    /// <summary>The set after a turn that ended, started or cancelled some; -1 if it is to be learned.</summary>
    public int After(int set, Outcome outcome, bool learn)
    {
        var key = LongMap.Key(set, outcome.Number);
        var after = _after[key];
        if (after < 0 && learn)
        {
            var works = ((Set)Sets[set]).Works;
            works = outcome.Input is Input.Deliver { Message: IWork done } ? works.Remove(done.Name) : works;
            foreach (var effect in outcome.Effects)
            {
                works = effect is Effect.StartWork start ? works.Set(start.Work.Name, start.Work)
                    : effect is Effect.CancelWork cancel ? works.Remove(cancel.Name)
                    : works;
            }

            after = Sets.Of(new Set(works));
            _after.Add(key, after);
        }

        return after;
    }

    /// <summary>The numbers of the ends that the works of a set come to, at a place; null if they are to be learned.</summary>
    /// <exception cref="ArgumentException">One comes to no end.</exception>
    public int[]? EndsAt(int place, int set, bool learn)
    {
        var key = LongMap.Key(place, set);
        var known = _at[key];
        if (known >= 0 || !learn)
        {
            return known < 0 ? null : _known[known];
        }

        int[] ends = [.. ((Set)Sets[set]).Works.Values.Select(work => (_ends.Of(EndOf((IWork)work)) * places) + place)];
        _at.Add(key, _known.Count);
        _known.Add(ends);
        return ends;
    }

    private static IWork EndOf(IWork work) => work.End(MostSlices)?.Done ?? throw new ArgumentException(
        $"{Canonical.Text(work)} has not finished after {MostSlices} slices, and the checker runs all work to completion: give the scenario less work.");

    private static Interner<object> Started()
    {
        var sets = new Interner<object>();
        sets.Of(new Set(Map<string, object>.Empty));
        return sets;
    }

    private sealed record Set(Map<string, object> Works);
}
