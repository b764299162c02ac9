using Akka.Actor;
using Akka.Persistence.Journal;
using Akka.Persistence.Query;
using Akka.Persistence.Sql.Query;
using Akka.Streams;
using Npgsql;

namespace Shop;

/// <summary>A read model of the order book, which follows its events in the journal.</summary>
public sealed class Sales(NpgsqlDataSource database, ActorSystem system, Mistake mistake, ILogger<Sales> log) : Chore(database, log)
{
    public const string Tables = "create table sales (number int8); create table sales_offset as select 0::int8 as last;";

    /// <summary>One actor's events are numbered without gaps. A query by tag waits at a gap for a while, and then skips it.</summary>
    protected override async Task Work(NpgsqlConnection session, CancellationToken stopping)
    {
        var queries = PersistenceQuery.Get(system).ReadJournalFor<SqlReadJournal>(SqlReadJournal.Identifier);
        var last = (await session.Rows("select last from sales_offset"))[0][0];
        var isByTag = mistake == Mistake.TrustsTagQuery;
        var events = isByTag
            ? queries.EventsByTag(OrderTagger.Tag, Offset.Sequence(last))
            : queries.EventsByPersistenceId("orders", last + 1, long.MaxValue);
        await foreach (var stored in events.RunAsAsyncEnumerable(system.Materializer()).WithCancellation(stopping))
        {
            if (stored.Event is Orders.Placed placed)
            {
                await Apply(session, placed, isByTag ? ((Sequence)stored.Offset).Value : stored.SequenceNr);
            }
        }
    }

    /// <summary>If the effect were committed and the offset not, the next reader would apply the event again.</summary>
    private async Task Apply(NpgsqlConnection session, Orders.Placed placed, long offset)
    {
        await using var transaction = mistake == Mistake.OffsetApart ? null : await session.BeginTransactionAsync();
        await session.Execute("insert into sales values ($1)", placed.Number);
        await session.Execute("update sales_offset set last = $1", offset);
        if (transaction is not null)
        {
            await transaction.CommitAsync();
        }
    }
}

public sealed class OrderTagger : IWriteEventAdapter
{
    public const string Tag = "order";

    public string Manifest(object evt) => "";

    public object ToJournal(object evt) => new Tagged(evt, [Tag]);
}
