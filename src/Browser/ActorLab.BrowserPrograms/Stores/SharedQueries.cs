using System.Runtime.CompilerServices;
using ActorLab.Agent;
using Akka;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence.Journal;
using Akka.Persistence.Query;
using Akka.Persistence.Sql.Query;
using Akka.Streams.Dsl;
using Akka.Util;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// The query plugin over a <see cref="SharedDatabase"/>. Like the plugins of real databases, a live query polls, an offset is exclusive,
/// and a query fails if its node cannot reach the database. Programs ask for their plugin as <see cref="SqlReadJournal"/>, or by the
/// interfaces that this class has. So they get an empty instance of it, whose queries the <see cref="StoreHooks"/> lead here.
/// </summary>
internal sealed class SharedQueries : IReadJournalProvider
{
    public const string JournalKey = "write-plugin";
    public const string RefreshKey = "refresh-interval";

    /// <summary>A little more than the usual <see cref="RefreshKey"/>.</summary>
    private static readonly TimeSpan SlowQuery = TimeSpan.FromSeconds(1.2);

    private static readonly ConditionalWeakTable<object, SharedQueries> OfJournals = [];

    private readonly ExtendedActorSystem _system;
    private readonly JournalFaults _faults;
    private readonly SharedDatabase _database;
    private readonly EventAdapters _adapters;
    private readonly TimeSpan _refresh;

    public SharedQueries(ExtendedActorSystem system, Config config)
    {
        var process = (NodeProcess)((LoopScheduler)system.Scheduler).Process;
        var journal = config.GetString(JournalKey);
        _system = system;
        _faults = process.Journal;
        _database = process.Stores.DatabaseOf(journal);
        _adapters = Akka.Persistence.Persistence.Instance.Apply(system).AdaptersFor(journal);
        _refresh = config.GetTimeSpan(RefreshKey);
    }

    public static SharedQueries Of(object journal) => OfJournals.TryGetValue(journal, out var queries)
        ? queries
        : throw new NotSupportedException("In the tab, get the SqlReadJournal from ReadJournalFor.");

    public IReadJournal GetReadJournal()
    {
        var journal = (IReadJournal)RuntimeHelpers.GetUninitializedObject(typeof(SqlReadJournal));
        OfJournals.Add(journal, this);
        return journal;
    }

    /// <param name="tag">Null for all events.</param>
    /// <param name="offset">A <see cref="Sequence"/> or <see cref="FromEnd"/>. Any other means the beginning.</param>
    /// <param name="isLive">Whether it goes on with the events that are written later.</param>
    public Source<EventEnvelope, NotUsed> Events(string? tag, object? offset, bool isLive) => Poll(isLive, after =>
    {
        var start = after ?? (offset as Sequence)?.Value ?? 0;
        var rows = _database.After(start).FindAll(row => tag is null || row.Tags.Contains(tag));
        var wanted = after is null && offset is FromEnd last ? rows.TakeLast(last.Count) : rows;
        return new Page([.. wanted], Math.Max(_database.LastOffset, start), IsLast: false);
    }).SelectMany(Envelopes);

    public Source<EventEnvelope, NotUsed> EventsOf(string persistenceId, long from, long to, bool isLive) => Poll(isLive, after =>
    {
        var stored = _database.Of(persistenceId);
        var rows = stored.Events.FindAll(row => row.Number > (after ?? 0) && row.Number >= from && row.Number <= to);
        return new Page(rows, stored.HighestNumber, IsLast: stored.HighestNumber >= to || from > to);
    }).SelectMany(Envelopes);

    public Source<string, NotUsed> PersistenceIds(bool isLive) =>
        Poll(isLive, after => new Page(_database.After(after ?? 0), _database.LastOffset, IsLast: false))
            .StatefulSelectMany<StoredEvent, string, NotUsed>(() =>
            {
                var known = new HashSet<string>();
                return row => known.Add(row.PersistenceId) ? [row.PersistenceId] : [];
            });

    /// <param name="isLive">Whether it reads more than once.</param>
    /// <param name="read">Gets where the page before has ended; null for the first.</param>
    private Source<StoredEvent, NotUsed> Poll(bool isLive, Func<long?, Page> read)
    {
        return Source.UnfoldAsync<Page?, Page>(null, Next).SelectMany(page => page.Rows);

        async Task<Option<(Page?, Page)>> Next(Page? before)
        {
            if (before is not null)
            {
                if (before.IsLast || !isLive)
                {
                    return Option<(Page?, Page)>.None;
                }

                await Task.Delay(_refresh).ConfigureAwait(false);
            }

            if (!isLive && EventLoop.Current.Variation is { HasSlowQueries: true })
            {
                await Task.Delay(SlowQuery).ConfigureAwait(false);
            }

            var page = await _faults.Read(() => Task.FromResult(read(before?.End))).ConfigureAwait(false);
            return Option<(Page?, Page)>.Create((page, page));
        }
    }

    private IEnumerable<EventEnvelope> Envelopes(StoredEvent row)
    {
        var stored = row.Value.Read(_system);
        return _adapters.Get(stored.GetType()).FromJournal(stored, row.AdapterManifest).Events.Select(adapted =>
            new EventEnvelope(new Sequence(row.Offset), row.PersistenceId, row.Number, adapted, row.Timestamp, [.. row.Tags]));
    }

    /// <summary>What one reading of the database has found.</summary>
    private sealed record Page(List<StoredEvent> Rows, long End, bool IsLast);
}
