using ActorLab.Core;

namespace ActorLab.Inspection;

/// <summary>Keeps the latest events and log lines of all nodes. It tells each event once, and finds Akka's own line for it.</summary>
internal sealed class Chronicle
{
    private const int MaxKept = 300;
    private const int MaxKeptLines = 3_000;
    private const int MaxEventsInFrame = 14;
    private const int MaxLinesInFrame = 20;
    private const int MaxLineLength = 240;

    /// <summary>Reports that lie further apart are about different things.</summary>
    private const long RelatedMicros = 10_000_000;

    private readonly List<Entry> _entries = [];
    private readonly List<AkkaLogLine> _lines = [];
    private AkkaEvent[]? _latestEvents;
    private AkkaLogLine[]? _latestLines;
    private long _count;

    public long LineCount { get; private set; }

    public AkkaEvent[] LatestEvents => _latestEvents ??= [.. _entries.TakeLast(MaxEventsInFrame).Reverse().Select(entry => entry.Event)];

    public AkkaLogLine[] LatestLines => _latestLines ??= [.. _lines.TakeLast(MaxLinesInFrame).Reverse().Select(Shortened)];

    public AkkaEvent[] After(long number) => [.. _entries.Select(entry => entry.Event).Where(known => known.Number > number)];

    /// <summary>The lines of Akka's log after the first so many, the oldest first, as far as they are still kept.</summary>
    public AkkaLogLine[] LinesAfter(long count) => [.. _lines.TakeLast((int)Math.Min(LineCount - count, MaxKeptLines))];

    /// <param name="heard">The report.</param>
    /// <param name="words">Its kind and texts.</param>
    /// <param name="clue">How to recognize Akka's line.</param>
    /// <param name="identity">The same in the reports of all nodes; null if only one node reports it.</param>
    public void Add(Heard heard, AkkaEvent words, LogClue? clue = null, string? identity = null)
    {
        _latestEvents = null;
        if (identity is not null && _entries.FindLast(entry => entry.Identity == identity) is { } same && IsRepeated(same.Event, heard))
        {
            same.Event = same.Event with { SeenBy = [.. same.Event.SeenBy.Union([heard.Node])] };
            return;
        }

        var added = new Entry(identity, clue) { Event = words with { Number = ++_count, At = heard.At, SeenBy = [heard.Node] } };
        for (var i = _lines.Count - 1; i >= Math.Max(0, _lines.Count - MaxKept) && clue is not null; i--)
        {
            Offer(added, _lines[i]);
        }

        Keep(_entries, added, MaxKept);
    }

    public void Add(AkkaLogLine line)
    {
        _latestLines = null;
        LineCount++;
        Keep(_lines, line, MaxKeptLines);
        for (var i = _entries.Count - 1; i >= 0 && line.At - _entries[i].Event.At < RelatedMicros; i--)
        {
            Offer(_entries[i], line);
        }
    }

    /// <summary>An incarnation has each status only once, however late a node hears of it.</summary>
    private static bool IsRepeated(AkkaEvent known, Heard heard) =>
        known.Kind == AkkaEventKind.Member || (!known.SeenBy.Contains(heard.Node) && heard.At - known.At < RelatedMicros);

    private static AkkaLogLine Shortened(AkkaLogLine line) =>
        line.Text.Length <= MaxLineLength ? line : line with { Text = SafeText.Shorten(line.Text, MaxLineLength) };

    private static void Keep<T>(List<T> list, T item, int max)
    {
        list.Add(item);
        if (list.Count > max)
        {
            list.RemoveAt(0);
        }
    }

    /// <summary>The matching line that is nearest in time wins.</summary>
    private void Offer(Entry entry, AkkaLogLine line)
    {
        var nearest = entry.Event.Log is { } known ? Math.Abs(known.At - entry.Event.At) : RelatedMicros;
        if (Math.Abs(line.At - entry.Event.At) < nearest && entry.Clue?.Matches(line) == true)
        {
            entry.Event = entry.Event with { Log = Shortened(line) };
            _latestEvents = null;
        }
    }

    private sealed record Entry(string? Identity, LogClue? Clue)
    {
        public required AkkaEvent Event { get; set; }
    }
}

/// <summary>A line of Akka's log has the first text, and later the second. If a node is given, the line must be that node's.</summary>
internal sealed record LogClue(string First, string Second = "", string? Node = null)
{
    public bool Matches(AkkaLogLine line) => (Node is null || line.Node == Node)
        && line.Text.IndexOf(First, StringComparison.Ordinal) is >= 0 and var start
        && line.Text.IndexOf(Second, start, StringComparison.Ordinal) >= 0;
}
