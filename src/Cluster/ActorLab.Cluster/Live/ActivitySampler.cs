using System.Diagnostics;

namespace ActorLab.Cluster;

/// <summary>
/// Counts and samples what a scenario does on a node, but only while somebody looks. Texts are made at the look, and only for
/// the samples. Safe for any thread.
/// </summary>
public sealed class ActivitySampler
{
    /// <summary>It stops this long after the last look.</summary>
    public const long WatchMillis = 30_000;

    private const int MaxMessages = 12;
    private const int MaxOperations = 8;
    private const int MaxText = 160;

    private readonly Lock _lock = new();
    private Period _period = new();
    private long _watchedUntil;

    public bool IsWatched => Environment.TickCount64 < Volatile.Read(ref _watchedUntil);

    /// <summary>An operation of a user ended.</summary>
    /// <param name="command">A value with a canonical form, or a text.</param>
    /// <param name="result">How.</param>
    /// <param name="began">A timestamp of <see cref="Stopwatch"/>.</param>
    public void Ended(object command, OperationResult result, long began)
    {
        if (!IsWatched)
        {
            return;
        }

        var millis = Stopwatch.GetElapsedTime(began).TotalMilliseconds;
        lock (_lock)
        {
            var counts = _period.Counts = _period.Counts.Plus(OperationCounts.Of(result.Outcome, millis));
            Sample(_period.Operations, MaxOperations, counts.Answered + counts.Refused + counts.Unknown, (command, result, millis, Environment.TickCount64));
        }
    }

    internal void Sent(SentMessage sent) => Count(sent);

    /// <summary>For a message that is not a role's. Its age is set at the look.</summary>
    public void Sent(SeenMessage seen) => Count(seen);

    internal void Achieved(Highlight highlight)
    {
        lock (_lock)
        {
            _period.Highlights[highlight.Kind] = highlight;
        }
    }

    public RecentActivity Take(LiveForm form)
    {
        var now = Environment.TickCount64;
        Period past;
        lock (_lock)
        {
            (past, _period) = (IsWatched ? _period : new Period(), new Period());
            Volatile.Write(ref _watchedUntil, now + WatchMillis);
        }

        return new RecentActivity(
            past.Sent,
            [.. past.Messages.Select(one => Seen(one.Sent) with { Age = now - one.At })],
            [.. past.Highlights.Values.Select(one => one with { Text = Text(form.Moment(one)) })],
            past.Counts,
            [.. past.Operations.Select(one => new SeenOperation(
                Text(one.Command), one.Result.Outcome, Text(one.Result.Reply ?? one.Result.Reason), one.Millis, now - one.At))]);

        string Text(object value) => SafeText.Shorten(value as string ?? form.Describe(value) ?? RecordWords.Of(value), MaxText);
    }

    private static SeenMessage Seen(object message) => message is SentMessage sent
        ? new(sent.Send.To.Node.Name, MessageNames.Of(sent.Send.Message), sent.LostTo is not null, 0)
        {
            IsLie = sent.IsLie,
            FromRole = sent.FromRole,
            ToRole = sent.Send.To.Role,
        }
        : (SeenMessage)message;

    private void Count(object message)
    {
        lock (_lock)
        {
            Sample(_period.Messages, MaxMessages, ++_period.Sent, (message, Environment.TickCount64));
        }
    }

    /// <summary>Reservoir sampling: each of the items seen so far is equally likely to be kept.</summary>
    private static void Sample<T>(List<T> kept, int max, long seen, T item)
    {
        if (kept.Count < max)
        {
            kept.Add(item);
        }
        else if (Random.Shared.NextInt64(seen) is var place && place < max)
        {
            kept[(int)place] = item;
        }
    }

    private sealed class Period
    {
        public long Sent { get; set; }

        public OperationCounts Counts { get; set; }

        public List<(object Sent, long At)> Messages { get; } = [];

        public List<(object Command, OperationResult Result, double Millis, long At)> Operations { get; } = [];

        public Dictionary<HighlightKind, Highlight> Highlights { get; } = [];
    }
}
