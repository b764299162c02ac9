using ActorLab.Core;

namespace ActorLab.Inspection;

/// <inheritdoc cref="RequestLog"/>
public sealed record RequestTotals(long Answered, long Lost, long OutageSeconds, string? Summary);

/// <summary>How the users' requests have ended: in total, over the last minutes, and the last few one by one.</summary>
public sealed class RequestLog
{
    private const long SecondMicros = 1_000_000;
    private const long PeriodMicros = 2 * SecondMicros;
    private const long WindowMicros = FaultBand.WindowMicros;
    private const int MaxListed = 30;

    private static readonly CountsFrame Nothing = new(0, 0, 0, 0, 0);

    private readonly Queue<LoggedOperation> _last = new();
    private readonly Queue<PeriodFrame> _periods = new();
    private readonly HashSet<long> _recentOutage = [];
    private CountsFrame _counts = Nothing;
    private long _periodFrom;

    public long Answered { get; private set; }

    /// <summary>Those that were refused or had no answer in time. One without an answer may still have taken effect.</summary>
    public long Lost { get; private set; }

    /// <summary>In how many seconds of the clock a request began that was lost.</summary>
    public long OutageSeconds { get; private set; }

    /// <summary>The totals as a sentence; null before the first request has ended.</summary>
    public string? Summary => Answered + Lost == 0
        ? null
        : $"{Counted.Of(Answered, "request")} answered and {Lost:N0} lost, with {OutageSeconds:N0} s of outage.";

    public RequestTotals Totals => new(Answered, Lost, OutageSeconds, Summary);

    /// <summary>The newest first.</summary>
    public LoggedOperation[] Last => [.. _last.Reverse()];

    /// <summary>The finished periods in which a request ended, oldest first. It is the same array until another period ends.</summary>
    public PeriodFrame[] Periods { get; private set; } = [];

    public void Add(LoggedOperation ended, long began)
    {
        Advance(ended.At);
        _last.Enqueue(ended);
        if (_last.Count > MaxListed)
        {
            _last.Dequeue();
        }

        var (answered, refused, unknown, millis, maxMillis) = _counts;
        if (ended.Outcome == Outcome.Ok)
        {
            Answered++;
            _counts = new(answered + 1, refused, unknown, millis + ended.Millis, Math.Max(maxMillis, ended.Millis));
            return;
        }

        Lost++;
        _counts = ended.Outcome == Outcome.Failed ? _counts with { Refused = refused + 1 } : _counts with { Unknown = unknown + 1 };
        if (_recentOutage.Add(began / SecondMicros))
        {
            OutageSeconds++;
        }
    }

    /// <summary>Finishes the present period if its time is over.</summary>
    public void Advance(long now)
    {
        if (now < _periodFrom + PeriodMicros)
        {
            return;
        }

        if (_counts != Nothing)
        {
            _periods.Enqueue(new PeriodFrame(_periodFrom, _periodFrom + PeriodMicros, _counts));
        }

        while (_periods.TryPeek(out var oldest) && oldest.To < now - WindowMicros)
        {
            _periods.Dequeue();
        }

        _recentOutage.RemoveWhere(second => second * SecondMicros < now - WindowMicros);
        _counts = Nothing;
        _periodFrom = now - (now % PeriodMicros);
        Periods = [.. _periods];
    }
}
