using Akka;
using Akka.Actor;
using Akka.Persistence.Query;
using Akka.Streams;
using Akka.Streams.Dsl;

namespace ActorLab.Agent;

/// <summary>Reads a journal from its start, through the program's own Akka.Persistence.Query.</summary>
internal static class StoredEvents
{
    public static Task<List<object>> WithTag(ActorSystem system, string plugin, string tag) =>
        Collect(system, Queries<ICurrentEventsByTagQuery>(system, plugin).CurrentEventsByTag(tag, Offset.NoOffset()));

    public static async Task<List<object>> Of(ActorSystem system, string plugin, string[] persistenceIds)
    {
        var queries = Queries<ICurrentEventsByPersistenceIdQuery>(system, plugin);
        var events = new List<object>();
        foreach (var id in persistenceIds)
        {
            events.AddRange(await Collect(system, queries.CurrentEventsByPersistenceId(id, 0, long.MaxValue)));
        }

        return events;
    }

    private static T Queries<T>(ActorSystem system, string plugin)
        where T : IReadJournal => PersistenceQuery.Get(system).ReadJournalFor<T>(plugin);

    private static async Task<List<object>> Collect(ActorSystem system, Source<EventEnvelope, NotUsed> source) =>
        [.. (await source.RunWith(Sink.Seq<EventEnvelope>(), system.Materializer())).Select(envelope => envelope.Event)];
}
