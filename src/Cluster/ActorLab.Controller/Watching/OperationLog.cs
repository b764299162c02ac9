using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>One point of the charts.</summary>
public sealed record Period(long From, long To, OperationCounts Counts);

/// <summary>The operations that ended while a page was open: the last ones, and counts over the last minutes. Safe for any thread.</summary>
public sealed class OperationLog
{
    public const long WindowMicros = FaultBand.WindowMicros;
    private const long PeriodMicros = 1_900_000;
    public const long UnwatchedMicros = ActivitySampler.WatchMillis * 1000;
    private const int MaxListed = 30;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Book> _books = [];

    public void Add(string scenario, OperationCounts counts, IEnumerable<LoggedOperation> operations)
    {
        lock (_lock)
        {
            var book = BookOf(scenario);
            book.Counts = book.Counts.Plus(counts);
            book.Last = [.. book.Last.Concat(operations).OrderByDescending(operation => operation.At).Take(MaxListed)];
        }
    }

    /// <summary>Adds what a node has told at <paramref name="now"/>.</summary>
    public void Add(string scenario, string node, RecentActivity activity, long now)
    {
        if (activity.Operations.Count > 0)
        {
            Add(scenario, activity.Counts, activity.Operations.Select(one => new LoggedOperation(
                now - (one.Age * 1000), node, SafeText.Escape(one.Command), one.Outcome, SafeText.Escape(one.Answer), one.Millis)));
        }
    }

    /// <summary>A node died under an operation, so it cannot report that itself.</summary>
    public void Unanswered(string scenario, string node, string command, string reason) =>
        Add(scenario, OperationCounts.Of(Outcome.Unknown, 0), [new LoggedOperation(TraceRing.Now, node, command, Outcome.Unknown, reason, 0)]);

    public (IReadOnlyList<LoggedOperation> Last, IReadOnlyList<Period> Periods) Read(string scenario, long now)
    {
        lock (_lock)
        {
            var book = BookOf(scenario);
            if (now - book.From >= PeriodMicros)
            {
                if (now - book.From < UnwatchedMicros && book.Counts != default)
                {
                    book.Periods.Add(new Period(book.From, now, book.Counts));
                }

                (book.From, book.Counts) = (now, default);
                book.Periods.RemoveAll(period => period.To < now - WindowMicros);
            }

            return (book.Last, [.. book.Periods]);
        }
    }

    private Book BookOf(string scenario) => _books.TryGetValue(scenario, out var book) ? book : _books[scenario] = new Book();

    private sealed class Book
    {
        public long From { get; set; } = TraceRing.Now;

        public OperationCounts Counts { get; set; }

        public IReadOnlyList<LoggedOperation> Last { get; set; } = [];

        public List<Period> Periods { get; } = [];
    }
}
