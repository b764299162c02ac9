using Akka.Persistence.Journal;
using Akka.Persistence.Query;
using Akka.Persistence.Sql.Query;
using Akka.Streams;
using Akka.Streams.Dsl;

namespace Bugs;

/// <summary>A read model on each node: the items of all orders, from a live query by tag. If the query fails, it starts over.</summary>
public sealed class Sales : ReceiveActor
{
    public const string Tag = "sold";

    public Sales()
    {
        var items = new List<long>();
        PersistenceQuery.Get(Context.System).ReadJournalFor<SqlReadJournal>(SqlReadJournal.Identifier)
            .EventsByTag(Tag, Offset.NoOffset())
            .RunWith(Sink.ActorRef<EventEnvelope>(Self, new Close(), _ => new Close()), Context.Materializer());

        Receive<EventEnvelope>(stored => items.Add(((Added)stored.Event).Item));
        Receive<Read>(_ => Sender.Tell(new Items([.. items])));
        Receive<Close>(_ => Context.Stop(Self));
    }

    public static void AddTo(AkkaConfigurationBuilder akka)
    {
        Order.AddTo(akka);
        akka.WithSettings("""
            akka.persistence.journal.sql.event-adapters.tagger = "Bugs.SalesTagger, App"
            akka.persistence.journal.sql.event-adapter-bindings { "Bugs.Added, App" = tagger }
            """);
        akka.WithActors((system, registry) => registry.Register<Sales>(system.ActorOf(Props.Create<Sales>().WithBackoff(), "sales")));
    }
}

public sealed class SalesTagger : IWriteEventAdapter
{
    public string Manifest(object evt) => "";

    public object ToJournal(object evt) => new Tagged(evt, [Sales.Tag]);
}
