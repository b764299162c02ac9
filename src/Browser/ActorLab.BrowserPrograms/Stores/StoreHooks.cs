using ActorLab.Agent;
using ActorLab.Seeded;
using Akka.Actor;
using Akka.Configuration;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Supplies the settings of each persistence plugin that starts, and leads the queries of Akka.Persistence.Sql to the lab's journal.
/// The signatures say <c>object</c>, so that a program without persistence loads none of its assemblies.
/// </summary>
internal static class StoreHooks
{
    private const string Query = "Akka.Persistence.Query";
    private const string Sql = "Akka.Persistence.Sql";
    private const string Reader = $"{Sql}.Query.SqlReadJournal";

    [Hook("Akka.Persistence.PersistenceExtension", "CreatePlugin(ExtendedActorSystem,String,Config)", "Akka.Persistence", IsBefore = true)]
    public static void StartStore(ref object system, ref string path, ref Config section) => section = ProgramStores.OfStore(path, section);

    /// <summary>Akka adds the defaults to the settings, and then reads the section at the path.</summary>
    [Hook($"{Query}.PersistenceQuery", "CreatePlugin(String,Config)", Query, IsBefore = true)]
    public static void StartQuery(object extension, ref string path, ref Config? defaults)
    {
        var all = AkkaInternals.QuerySystem.Get<ActorSystem>(extension).Settings.Config.WithFallback(defaults ?? Config.Empty);
        if (!string.IsNullOrEmpty(path) && ProgramStores.OfQuery(path, all) is { } section)
        {
            path = $"actorlab.queries.{path}";
            defaults = ConfigurationFactory.ParseString($"{path} {{\n{section}\n}}").WithFallback(defaults ?? Config.Empty);
        }
    }

    [Hook(Reader, "AllEvents(Offset)", Sql)]
    public static object AllEvents(object journal, object offset) => SharedQueries.Of(journal).Events(null, offset, isLive: true);

    [Hook(Reader, "CurrentAllEvents(Offset)", Sql)]
    public static object CurrentAllEvents(object journal, object offset) => SharedQueries.Of(journal).Events(null, offset, isLive: false);

    [Hook(Reader, "EventsByTag(String,Offset)", Sql)]
    public static object EventsByTag(object journal, string tag, object offset) =>
        SharedQueries.Of(journal).Events(tag, offset, isLive: true);

    [Hook(Reader, "CurrentEventsByTag(String,Offset)", Sql)]
    public static object CurrentEventsByTag(object journal, string tag, object offset) =>
        SharedQueries.Of(journal).Events(tag, offset, isLive: false);

    [Hook(Reader, "EventsByPersistenceId(String,Int64,Int64)", Sql)]
    public static object EventsById(object journal, string id, long from, long to) =>
        SharedQueries.Of(journal).EventsOf(id, from, to, isLive: true);

    [Hook(Reader, "CurrentEventsByPersistenceId(String,Int64,Int64)", Sql)]
    public static object CurrentEventsById(object journal, string id, long from, long to) =>
        SharedQueries.Of(journal).EventsOf(id, from, to, isLive: false);

    [Hook(Reader, "PersistenceIds()", Sql)]
    public static object PersistenceIds(object journal) => SharedQueries.Of(journal).PersistenceIds(isLive: true);

    [Hook(Reader, "CurrentPersistenceIds()", Sql)]
    public static object CurrentPersistenceIds(object journal) => SharedQueries.Of(journal).PersistenceIds(isLive: false);
}
