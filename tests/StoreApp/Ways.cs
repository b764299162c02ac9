using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Persistence.Query;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Query;
using Akka.Streams;
using Akka.Streams.Dsl;

namespace StoreApp;

/// <summary>The ways in which a program comes to its stores. The real ones are files in the folder that the variable REAL names.</summary>
public static class Ways
{
    public const string Foreign = """
        akka.persistence.journal.plugin = my.journal
        akka.persistence.snapshot-store.plugin = my.snapshots
        my.snapshots { class = "Other.SnapshotStore, Other", connection-string = "other://db/shop" }
        my.journal {
          class = "StoreApp.FileJournal, StoreApp"
          connection-string = "other://db/shop"
          event-adapters.tagger = "StoreApp.Tagger, StoreApp"
          event-adapter-bindings { "StoreApp.Entry, StoreApp" = tagger }
        }

        """;

    public const string Unused = """
        akka.persistence.journal.unused { class = "Other.Journal, Other", connection-string = nowhere }
        akka.discovery.azure { class = "Other.Discovery, Other", connection-string = nowhere }

        """;

    private const string SqlJournal = "akka.persistence.journal.sql";

    public static string Real => Environment.GetEnvironmentVariable("REAL")!;

    public static async Task All()
    {
        await RoundTrip(ActorSystem.Create("foreign", Foreign));
        await RoundTrip(ActorSystem.Create("setup", ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(Sql("setup.db")))));
        await RoundTrip(ActorSystem.Create("named", Sql("not:memory:.db")));
        await RoundTrip(ActorSystem.Create("eager", Eager));

        var late = ActorSystem.Create("late", "akka.actor.provider = local");
        Akka.Persistence.Persistence.Instance.Apply(late);
        late.Settings.InjectTopLevelFallback(Sql("late.db"));
        await RoundTrip(late, SqlJournal);

        var queried = ActorSystem.Create("queried", Sql("queried.db"));
        var query = queried.ReadJournalFor<SqlReadJournal>(SqlReadJournal.Identifier);
        var events = query.CurrentEventsByPersistenceId(await RoundTrip(queried), 0, long.MaxValue);
        Require([3, 4], await events.Select(one => ((Entry)one.Event).Number).RunWith(Sink.Seq<long>(), queried.Materializer()));
    }

    /// <summary>A test that passes only on its real store.</summary>
    public static async Task Looks_into_its_folder()
    {
        await RoundTrip(ActorSystem.Create("looks", Sql("looks.db")));
        Require([1], [Directory.GetFiles($"{Real}/snapshots").Length]);
    }

    /// <summary>With a setup of its own, a local system starts its journal before anything has asked the agent.</summary>
    public static Task Before_the_guard() =>
        ActorSystem.Create("early", ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(Eager))).WhenTerminated;

    private static Config Eager => Foreign + """
        akka.extensions = ["Akka.Persistence.Persistence, Akka.Persistence"]
        akka.persistence.journal.auto-start-journals = [my.journal]
        """;

    private static Config Sql(string file) => ConfigurationFactory.ParseString($$"""
        akka.persistence.journal.plugin = {{SqlJournal}}
        {{SqlJournal}} { connection-string = "Data Source={{Real}}/{{file}}", provider-name = SQLite.MS }
        akka.persistence.query.journal.sql { connection-string = "Data Source={{Real}}/replica;Mode=ReadOnly", provider-name = SQLite.MS }
        akka.persistence.snapshot-store.local.dir = "{{Real}}/snapshots"
        """).WithFallback(SqlPersistence.DefaultConfiguration);

    /// <returns>The persistence id.</returns>
    private static async Task<string> RoundTrip(ActorSystem system, string journal = "")
    {
        var id = $"{system.Name}-{Guid.NewGuid():N}";
        long[] numbers = [1, 2, 3, 4];
        foreach (var number in numbers)
        {
            Require(numbers[..(int)number], await Diary.Write(system, id, new Entry("trial", number), journal));
        }

        return id;
    }

    private static void Require(long[] wanted, IEnumerable<long> found)
    {
        if (!wanted.SequenceEqual(found))
        {
            throw new InvalidOperationException($"The store has [{string.Join(", ", found)}], not [{string.Join(", ", wanted)}].");
        }
    }
}
