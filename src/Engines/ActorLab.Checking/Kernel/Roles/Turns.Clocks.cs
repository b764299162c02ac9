using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <content>
/// Turns that read their clock. Where one does not, what was learned of it holds at any time; of one that does, each thing that the
/// clock may show is learned for itself.
/// </content>
internal sealed partial class Turns
{
    private readonly ReadClock _clock = new(scenario.Clocks);
    private readonly LongMap _atTimes = new();
    private readonly LongMap _showing = new();

    /// <summary>
    /// The ways in which a turn may end at a time: where it reads its clock, with whatever that may show then; null if they are to be learned.
    /// </summary>
    /// <param name="outcomes">The ways in which it ends when its clock shows 0; null if they are to be learned.</param>
    /// <param name="time">True time, in ticks.</param>
    /// <param name="learn">Whether they may be learned.</param>
    public Outcome[]? At(Outcome[]? outcomes, int time, bool learn)
    {
        if (outcomes is null || !Array.Exists(outcomes, static outcome => outcome.Shown is not null))
        {
            return outcomes;
        }

        var key = LongMap.Key(outcomes[0].Number, time);
        return Known(_atTimes, key) ?? (learn ? Learn(_atTimes, key, [.. AllAt(outcomes, time)]) : null);
    }

    /// <summary>The ways that end before the clock is read count once.</summary>
    private IEnumerable<Outcome> AllAt(Outcome[] atZero, int time)
    {
        var off = scenario.Clocks!.ReallyOff;
        return Enumerable.Range(time - off, (2 * off) + 1).SelectMany(shown =>
            Showing(atZero, shown).Where(outcome => outcome.Shown is not null || shown == time - off));
    }

    private Outcome[] Showing(Outcome[] atZero, int shown)
    {
        var key = LongMap.Key(atZero[0].Number, shown);
        return shown == 0 ? atZero : Known(_showing, key) ?? Learn(_showing, key, CallAgain(atZero[0], shown));
    }

    /// <summary>What roles read. Where the scenario has no clocks nobody knows the time: the widest interval is the only honest one.</summary>
    private sealed class ReadClock
    {
        private static readonly ClockInterval AnyTime = new(0, long.MaxValue);

        private readonly PhysicalClocks? _clocks;
        private readonly Func<ClockInterval> _read;
        private bool _wasRead;

        public ReadClock(PhysicalClocks? clocks)
        {
            _clocks = clocks;
            _read = clocks is null ? static () => AnyTime : Read;
        }

        /// <summary>In ticks.</summary>
        public int Shows { get; set; }

        /// <summary>What the present turn read; null if it did not.</summary>
        public int? Shown => _wasRead ? Shows : null;

        /// <summary>A turn begins.</summary>
        public Func<ClockInterval> Begin()
        {
            _wasRead = false;
            return _read;
        }

        private ClockInterval Read()
        {
            _wasRead = true;
            return _clocks!.Around(Shows);
        }
    }
}
