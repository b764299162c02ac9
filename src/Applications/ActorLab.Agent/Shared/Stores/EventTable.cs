using System.Collections.Immutable;
using System.Data.Common;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace ActorLab.Agent;

/// <summary>An event with its place in the order of all events, from 1.</summary>
internal sealed record OrderedEvent(long Offset, IPersistentRepresentation Event);

/// <summary>The events of one replaced journal.</summary>
internal sealed class EventTable(StoreTables tables)
{
    private const string Columns = $"{StoreTables.PayloadColumns}, ordering, number, id, event_manifest, writer, ticks";

    /// <returns>For each write null, or why it is rejected. The task fails if a sequence number is taken.</returns>
    public Task<IImmutableList<Exception>> Append(IEnumerable<AtomicWrite> writes)
    {
        var rows = new List<NewEvent>();
        var rejections = ImmutableList.CreateBuilder<Exception>();
        foreach (var write in writes)
        {
            try
            {
                rows.AddRange(((IEnumerable<IPersistentRepresentation>)write.Payload).Select(Serialize).ToList());
                rejections.Add(null!);
            }
            catch (Exception e)
            {
                rejections.Add(e);
            }
        }

        return tables.InOrder<IImmutableList<Exception>>(session =>
        {
            session.Atomically(() => Insert(session, rows));
            return rejections.ToImmutable();
        });
    }

    public Task<long> HighestNumber(string id) =>
        tables.InOrder(session => session.Number("select max(number) from events where store = @p0 and id = @p1", tables.Key, id));

    public Task Delete(string id, long to) => tables.InOrder(session =>
        session.Execute("update events set deleted = 1 where store = @p0 and id = @p1 and number <= @p2", tables.Key, id, to));

    public Task<List<OrderedEvent>> Of(string id, long from, long to, long max) => tables.InOrder(session => session.Rows(
        Read,
        $"select {Columns} from events where store = @p0 and id = @p1 and deleted = 0 and number between @p2 and @p3 "
        + "order by number limit @p4",
        tables.Key, id, from, to, max));

    /// <summary>The first events after one offset, up to another. A null tag stands for all events.</summary>
    /// <returns>With the last offset in that range, or 0.</returns>
    public Task<(List<OrderedEvent> Events, long Last)> Between(string? tag, long after, long to, long max) => tables.InOrder(session =>
    {
        var range = $"from events {(tag is null ? "where" : "join tags using (store, id, number) where tag = @p3 and")} "
            + "store = @p0 and deleted = 0 and ordering > @p1 and ordering <= @p2";
        var last = session.Number($"select max(ordering) {range}", tables.Key, after, to, tag ?? "");
        return (session.Rows(Read, $"select {Columns} {range} order by ordering limit @p4", tables.Key, after, last, tag ?? "", max), last);
    });

    /// <summary>The persistence ids that have an event after this offset, each with its last offset.</summary>
    public Task<List<(string Id, long Last)>> Ids(long after) => tables.InOrder(session => session.Rows(
        row => (row.GetString(0), row.GetInt64(1)),
        "select id, max(ordering) from events where store = @p0 and ordering > @p1 group by id order by min(ordering)",
        tables.Key, after));

    private NewEvent Serialize(IPersistentRepresentation one) => one.Payload is Tagged tagged
        ? new NewEvent(one, tables.Serialize(tagged.Payload), tagged.Tags)
        : new NewEvent(one, tables.Serialize(one.Payload), []);

    private void Insert(SqlSession session, List<NewEvent> rows)
    {
        if (tables.Database.Schema is not null)
        {
            // Offsets must appear in their order, or a query would skip an event. SQLite has only one writer anyway.
            session.Execute("lock table events in exclusive mode");
        }

        foreach (var (one, payload, tags) in rows)
        {
            session.Execute(
                $"insert into events (store, id, number, ticks, writer, event_manifest, {StoreTables.PayloadColumns}, deleted) "
                + "values (@p0, @p1, @p2, @p3, @p4, @p5, @p6, @p7, @p8, 0)",
                tables.Key, one.PersistenceId, one.SequenceNr, DateTime.UtcNow.Ticks, one.WriterGuid ?? "", one.Manifest ?? "",
                payload.Serializer, payload.Manifest, payload.Bytes);
            foreach (var tag in tags)
            {
                session.Execute("insert into tags values (@p0, @p1, @p2, @p3)", tables.Key, tag, one.PersistenceId, one.SequenceNr);
            }
        }
    }

    private OrderedEvent Read(DbDataReader row) => new(row.GetInt64(3), new Persistent(
        tables.Deserialize(row), sequenceNr: row.GetInt64(4), persistenceId: row.GetString(5), manifest: row.GetString(6),
        writerGuid: row.GetString(7), timestamp: row.GetInt64(8)));

    private sealed record NewEvent(IPersistentRepresentation Event, StoredPayload Payload, IEnumerable<string> Tags);
}
