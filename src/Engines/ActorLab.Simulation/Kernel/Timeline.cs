namespace ActorLab.Simulation;

/// <summary>What comes due.</summary>
public enum Due
{
    Delivery,
    Expiry,
    Sync,
    Restart,
    Fault,
    Crash,
    Scripted,
    Planned,
    User,
    Quiet,

    /// <summary>An operation of a run that is taken again.</summary>
    Decided,

    /// <summary>A work of a role is over.</summary>
    Work,
}

/// <summary>One thing that comes due.</summary>
/// <param name="What">Its kind.</param>
/// <param name="Index">The role, the node or the line it concerns, by its kind.</param>
/// <param name="Stamp">The version of what it concerns: an older one than the present means that it is void.</param>
/// <param name="Subject">An envelope, a timer, by its kind.</param>
public readonly record struct Occurrence(Due What, int Index, long Stamp = 0, object? Subject = null);

/// <summary>
/// Virtual time, in microseconds: what comes due, earliest first. Of what comes due at once, faults are first and operations
/// next, so that a run that takes them from a list takes them at the same place; then what was scheduled first.
/// </summary>
public sealed class Timeline
{
    private const int MaxSoon = 64;

    // Most occurrences come due before nearly all others, so inserting into a short sorted array takes a step or two. What does not fit
    // waits in a heap. The array holds only the numbers of slots: moving references would cost a write barrier each.
    private readonly Moment[] _soon = new Moment[MaxSoon]; // latest first; the moments from _count on name the free slots
    private readonly Occurrence[] _slots = new Occurrence[MaxSoon];
    private readonly PriorityQueue<Occurrence, Moment> _overflow = new();
    private int _count;
    private long _scheduled;

    public Timeline()
    {
        for (var slot = 0; slot < MaxSoon; slot++)
        {
            _soon[slot] = new Moment(0, 0, slot);
        }
    }

    public long Now { get; private set; }

    public void At(long time, Occurrence occurrence)
    {
        var moment = new Moment(Math.Max(time, Now), RankOf(occurrence.What) | _scheduled++, Slot: 0);
        if (_count == MaxSoon)
        {
            _overflow.Enqueue(occurrence, moment);
            return;
        }

        var (soon, place) = (_soon, _count++);
        moment = moment with { Slot = soon[place].Slot };
        for (; place > 0 && soon[place - 1].IsBefore(moment); place--)
        {
            soon[place] = soon[place - 1];
        }

        soon[place] = moment;
        _slots[moment.Slot] = occurrence;
    }

    public void In(long wait, Occurrence occurrence) => At(Now + wait, occurrence);

    /// <summary>Moves time to the next occurrence, unless that comes after the limit: then time moves to the limit.</summary>
    public bool TryNext(long limit, out Occurrence occurrence)
    {
        if (_overflow.TryPeek(out _, out var other) && other.Time <= limit && (_count == 0 || other.IsBefore(_soon[_count - 1])))
        {
            (Now, occurrence) = (other.Time, _overflow.Dequeue());
            return true;
        }

        if (_count > 0 && _soon[_count - 1].Time <= limit)
        {
            var first = _soon[--_count];
            (Now, occurrence) = (first.Time, _slots[first.Slot]);
            return true;
        }

        (Now, occurrence) = (Math.Max(Now, limit), default);
        return false;
    }

    /// <summary>All that is still to come, in no order.</summary>
    public IEnumerable<(long Time, Occurrence Occurrence)> Pending()
    {
        for (var i = 0; i < _count; i++)
        {
            yield return (_soon[i].Time, _slots[_soon[i].Slot]);
        }

        foreach (var (occurrence, moment) in _overflow.UnorderedItems)
        {
            yield return (moment.Time, occurrence);
        }
    }

    /// <summary>Takes one occurrence off the timeline, if it is there.</summary>
    public void Remove(Occurrence occurrence)
    {
        for (var place = _count - 1; place >= 0; place--)
        {
            var moment = _soon[place];
            if (_slots[moment.Slot] == occurrence)
            {
                Array.Copy(_soon, place + 1, _soon, place, --_count - place);
                _soon[_count] = moment;
                return;
            }
        }

        _overflow.Remove(occurrence, out _, out _);
    }

    private static long RankOf(Due what) => what switch
    {
        Due.Delivery or Due.Expiry or Due.Sync or Due.Work => 2L << 60,
        Due.User or Due.Planned or Due.Decided => 1L << 60,
        _ => 0,
    };

    private readonly record struct Moment(long Time, long Order, int Slot) : IComparable<Moment>
    {
        public bool IsBefore(Moment other) => Time != other.Time ? Time < other.Time : Order < other.Order;

        public int CompareTo(Moment other) => Time != other.Time ? Time.CompareTo(other.Time) : Order.CompareTo(other.Order);
    }
}
