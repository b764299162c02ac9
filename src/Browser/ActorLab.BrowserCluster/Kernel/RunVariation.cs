using ActorLab.Seeded;

namespace ActorLab.BrowserCluster;

/// <summary>
/// Makes a run differ from the page's in all that differs between two real runs: chance, the date, the order in which threads get their
/// turn, the time that work takes, and the facts of the machine. What such runs have in common can be expected of a real one.
/// </summary>
public sealed class RunVariation
{
    private const int MaxOvertaking = 4;

    private static readonly TimeSpan LongestDelay = TimeSpan.FromMilliseconds(25);

    /// <summary>All delays together stay below this and a tenth of the run, so that they do not make a program's timeouts expire.</summary>
    private static readonly TimeSpan AllDelays = TimeSpan.FromMilliseconds(400);

    private readonly int _number;
    private Dice _dice;
    private TimeSpan _delayed;
    private int _overtaking;

    /// <param name="number">From 0. The first runs take the extreme orders, and the others draw theirs.</param>
    /// <param name="seed">That of the page's run.</param>
    public RunVariation(int number, long seed)
    {
        _number = number;
        _dice = new Dice(Dice.Scramble((ulong)seed) + (ulong)number);
        Seed = (long)(_dice.Next() >> 1);
        Date = TimeSpan.FromDays(20_000) + _dice.UpTo(TimeSpan.FromDays(4_000));
    }

    public long Seed { get; }

    /// <summary>When the run begins, since 1970.</summary>
    public TimeSpan Date { get; }

    /// <summary>Added to the number of a thread, a hash code and the like.</summary>
    public int Salt => _number + 1;

    /// <summary>
    /// Whether the work that a step makes runs before all older work. Two such runs, one with a step's work in order and one in reverse,
    /// show both orders of any two branches that do not wait for each other.
    /// </summary>
    public bool IsDepthFirst => _number < 3;

    public bool IsReversed => _number == 1;

    /// <summary>Whether a query takes longer than a live one takes to poll again, as the first ones of a real process often do.</summary>
    public bool HasSlowQueries => _number == 4;

    /// <summary>How late a piece of work or a timer is. Most are on time.</summary>
    public TimeSpan Lateness(TimeSpan now) => IsDepthFirst || _dice.Next() % 3 != 0 ? TimeSpan.Zero : Delay(now);

    public TimeSpan Delay(TimeSpan now)
    {
        var delay = _dice.UpTo(_delayed < AllDelays + (now / 10) ? LongestDelay : TimeSpan.Zero);
        _delayed += delay;
        return delay;
    }

    /// <summary>Called before a line is printed. On real threads, an actor that has just been told something may print first.</summary>
    public void LetOthersOvertake(EventLoop loop)
    {
        if (_overtaking < MaxOvertaking && (IsDepthFirst ? _number == 0 : _dice.Next() % 2 == 0))
        {
            _overtaking++;
            loop.RunUntil(loop.Now);
            _overtaking--;
        }
    }
}
