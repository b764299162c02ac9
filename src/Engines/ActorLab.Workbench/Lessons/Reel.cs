using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

public enum ShotWeight
{
    /// <summary>Such as a heartbeat that changed nothing.</summary>
    Routine,

    Notable,

    /// <summary>It is never left out.</summary>
    Essential,
}

/// <summary>One picture of a lesson's stage.</summary>
/// <param name="Source">Says what kind of run it is from.</param>
/// <param name="Frame">Its saved run ends at this moment, so the reader can explore from here.</param>
/// <param name="Note">It is shown instead of the last turn.</param>
public sealed record Shot(string Source, Frame Frame, string? Note = null)
{
    /// <summary>Whether a message that the shot before had, and this one lacks, was lost rather than delivered.</summary>
    public bool HasLostMessage { get; init; }
}

/// <summary>The numbers of a step's first and last shot.</summary>
public sealed record ShotRange(int From, int To);

/// <summary>The moments that a lesson's stage shows, in order. A shot is made only when a page asks for it.</summary>
public sealed class Reel
{
    private const int MaxNotable = 30;

    /// <summary>A step with fewer shots is filled up with routine ones.</summary>
    private const int MinShots = 12;

    private readonly Lock _gate = new();
    private readonly List<Func<Shot>> _kept = [];
    private readonly List<Candidate> _candidates = [];

    public void Add(ShotWeight weight, Func<Shot> make)
    {
        lock (_gate)
        {
            _candidates.Add(new Candidate(weight, make));
        }
    }

    /// <summary>Of the moments added since the last call, keeps the last one and as many others as a reader can follow.</summary>
    /// <returns>The number of the newest shot.</returns>
    public int Select()
    {
        lock (_gate)
        {
            HashSet<Candidate> chosen =
                [.. Spread(ShotWeight.Essential, _candidates.Count), .. Spread(ShotWeight.Notable, MaxNotable), .. _candidates.TakeLast(1)];
            chosen.UnionWith(Spread(ShotWeight.Routine, MinShots - chosen.Count));
            _kept.AddRange(_candidates.Where(chosen.Contains).Select(candidate => candidate.Make));
            _candidates.Clear();
            return _kept.Count - 1;
        }
    }

    /// <summary>Does work whose moments nobody is to see.</summary>
    public T Unfilmed<T>(Func<T> work)
    {
        int count;
        lock (_gate)
        {
            count = _candidates.Count;
        }

        try
        {
            return work();
        }
        finally
        {
            lock (_gate)
            {
                _candidates.RemoveRange(Math.Min(count, _candidates.Count), Math.Max(0, _candidates.Count - count));
            }
        }
    }

    public void Clear()
    {
        lock (_gate)
        {
            _kept.Clear();
            _candidates.Clear();
        }
    }

    /// <exception cref="BadInput">There is no such shot.</exception>
    public Shot At(int number)
    {
        Func<Shot> make;
        lock (_gate)
        {
            make = _kept.ElementAtOrDefault(number) ?? throw new BadInput($"The lesson has no picture {number}.");
        }

        return make();
    }

    private IEnumerable<Candidate> Spread(ShotWeight weight, int max)
    {
        var all = _candidates.FindAll(candidate => candidate.Weight == weight);
        var count = Math.Clamp(max, 0, all.Count);
        return Enumerable.Range(0, count).Select(place => all[(int)((long)place * all.Count / count)]);
    }

    private sealed record Candidate(ShotWeight Weight, Func<Shot> Make);
}
