namespace ActorLab.BrowserCluster;

/// <summary>
/// Lets time pass while the actors never rest. Work takes no virtual time, so such a program would keep its timers from firing and the
/// page from drawing. A fixed amount of work at one time is therefore a span, which takes about as long as it does on a real machine.
/// The page gets a moment after each span. Only work is counted, so the spans are the same in every browser.
/// </summary>
public sealed class BusySpans
{
    /// <summary>In a row, where the reader cannot stop the run: in a lesson, a variation, or a wait on the real stack.</summary>
    public const int MaxUnwatched = 10;

    /// <summary>A call of the reader's code counts as one unit, and so does a step without any.</summary>
    public const int Units = 20_000;

    /// <summary>So many messages are Akka's usual turn of a mailbox. Further calls in a step are not likely to be messages.</summary>
    private const int MaxUnitsOfStep = 30;

    private long _time;
    private int _units;

    public static TimeSpan Length { get; } = TimeSpan.FromMilliseconds(10);

    /// <summary>More spans in a row end the run.</summary>
    public int Limit { get; set; } = MaxUnwatched;

    /// <summary>Since the run began.</summary>
    public int Count { get; private set; }

    /// <summary>Since the loop last had no ready work.</summary>
    public int InARow { get; private set; }

    internal void Rest() => InARow = 0;

    /// <param name="now">The time of a step that has just ended, in ticks.</param>
    /// <param name="calls">Of the reader's code in that step.</param>
    /// <returns>Whether a span ends with it.</returns>
    internal bool Add(long now, int calls)
    {
        if (now != _time)
        {
            _time = now;
            _units = 0;
        }

        _units += Math.Clamp(calls, 1, MaxUnitsOfStep);
        if (_units < Units)
        {
            return false;
        }

        Count++;
        if (++InARow > Limit)
        {
            CodeGuard.RefuseToStayBusy();
        }

        return true;
    }
}
