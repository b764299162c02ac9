using ActorLab.Agent;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Config;
using LinqToDB;
using Microsoft.Data.Sqlite;

namespace ActorLab.Tests.Applications;

public sealed class StoreGuardTests : IDisposable
{
    private const string Own = """
        akka.persistence.journal.plugin = akka.persistence.journal.sql
        akka.persistence.journal.sql { connection-string = "Server=one", provider-name = SqlServer.2019, table-mapping = sql-server }
        akka.persistence.query.journal.sql { connection-string = "Server=replica", provider-name = SqlServer.2019 }
        my.store { class = "Akka.Persistence.Sql.Journal.SqlWriteJournal, Akka.Persistence.Sql", connection-string = "Server=two" }
        my.store.plugin-id = my.store
        my.mongo { class = "Mongo.Journal, Mongo", connection-string = "mongodb://db/shop" }
        my.mailer { class = "My.Mailer, My", connection-string = "smtp" }
        my.replicator.durable.lmdb.dir = /real
        """;

    private static readonly string[] Stores = ["akka.persistence.journal.sql", "akka.persistence.query.journal.sql", "my.store"];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-test-");

    public void Dispose()
    {
        SqliteConnection.ClearAllPools(); // idle connections hold files open, which Windows does not delete
        _folder.Delete(recursive: true);
    }

    [Fact]
    public void Every_SQL_store_goes_to_the_lab_and_a_query_reads_its_journal()
    {
        var config = Guarded(keepsJournal: false);
        var connections = Stores.Select(path => config.GetString($"{path}.connection-string")).ToList();
        Assert.All(connections, connection => Assert.Contains(_folder.FullName, connection, StringComparison.Ordinal));
        Assert.Equal(connections[0], connections[1]);
        Assert.NotEqual(connections[0], connections[2]);
        Assert.Equal(connections[0], Started(config, Stores[0]).GetString("connection-string"));
    }

    [Fact]
    public void A_section_is_replaced_only_when_it_starts_as_a_store()
    {
        var config = Guarded(keepsJournal: false);
        Assert.StartsWith("ActorLab.Agent.LabJournal", Started(config, "my.mongo").GetString("class"), StringComparison.Ordinal);
        Assert.Equal("My.Mailer, My", config.GetConfig("my.mailer").GetString("class"));
    }

    [Fact]
    public void A_store_gets_plain_settings_which_it_can_send_in_a_message()
    {
        for (var config = Started(Guarded(keepsJournal: false), "my.mongo"); config is not null; config = config.Fallback)
        {
            Assert.IsType<Config>(config);
        }
    }

    [Theory]
    [InlineData("Data Source=a;Pooling=false", true)]
    [InlineData("Data Source=b", false)]
    public void Connections_that_are_given_in_code_share_what_they_shared(string second, bool isShared)
    {
        var setup = new MultiDataOptionsSetup();
        setup.AddDataOptions(Stores[0], new DataOptions().UseConnectionString("Data Source=a"));
        setup.AddDataOptions(Stores[2], new DataOptions().UseConnectionString(second));
        var config = Guarded(keepsJournal: false, setup);
        Assert.Equal(isShared ? 1 : 2, Stores.Select(path => config.GetString($"{path}.connection-string")).Distinct().Count());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_connection_that_is_given_in_code_stays_only_with_the_users_own_journal(bool keepsJournal)
    {
        var setup = new MultiDataOptionsSetup();
        setup.AddDataOptions(Stores[0], new DataOptions().UseConnectionString("Data Source=real"));
        var settings = new Settings(null, Own, ActorSystemSetup.Create(setup));

        StoreGuard.Require(settings, new LabStores(_folder.FullName, "n1") { KeepsJournal = keepsJournal });

        Assert.Equal(keepsJournal, settings.Setup.Get<MultiDataOptionsSetup>().HasValue);
    }

    [Fact]
    public void Unless_the_user_asks_for_their_own()
    {
        var config = Guarded(keepsJournal: true);
        Assert.Equal("Server=one", Started(config, Stores[0]).GetString("connection-string"));
        Assert.Equal("Mongo.Journal, Mongo", Started(config, "my.mongo").GetString("class"));
    }

    [Theory]
    [InlineData("akka.cluster.distributed-data")]
    [InlineData("my.replicator")]
    public void Durable_data_goes_to_the_nodes_folder(string replicator) => Assert.Equal(
        Path.Combine(_folder.FullName, "n1"), Path.GetDirectoryName(Guarded(false).GetString($"{replicator}.durable.lmdb.dir")));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_durable_store_of_the_program_runs_only_if_the_user_asks_for_their_own(bool keepsJournal)
    {
        var stores = new LabStores(_folder.FullName, "n1") { KeepsJournal = keepsJournal };
        var own = Props.Create(typeof(OwnDurableStore), Config.Empty);
        Assert.Equal(keepsJournal ? own.Type : typeof(ActorLab.Agent.FileDurableStore), DurableStores.InPlaceOf(own, stores).Type);
    }

    [Fact]
    public void LMDB_is_replaced_where_it_cannot_run_even_if_it_has_left_a_file()
    {
        var folder = _folder.CreateSubdirectory("n1/sharding").FullName;
        File.WriteAllText(Path.Combine(folder, "data.mdb"), "");
        var lmdb = Akka.DistributedData.LightningDB.LmdbDurableStore.Props($"lmdb.dir = {ActorLab.Cluster.LabHocon.Quote(folder)}");
        var started = DurableStores.InPlaceOf(lmdb, new LabStores(_folder.FullName, "n1") { KeepsJournal = true });
        Assert.Equal(typeof(ActorLab.Agent.FileDurableStore), started.Type);
    }

    [Theory]
    [InlineData(true, "Data Source=a.db", "Filename=a.db;Mode=ReadOnly")]
    [InlineData(true, "Host=db;Database=shop;Username=a", "database=shop; Server=db; Port=5432; Username=b")]
    [InlineData(true, "mongodb://a:b@db/shop?w=1", "mongodb://db/shop")]
    [InlineData(true, "db:6379,ssl=true", "db:6379")]
    [InlineData(false, "Host=db;Database=shop", "Host=db;Database=audit")]
    [InlineData(false, "Host=db;Port=1", "Host=db;Port=2")]
    [InlineData(false, "db,defaultDatabase=1", "db,defaultDatabase=2")]
    public void Users_and_options_make_no_other_database(bool isSame, string one, string other) =>
        Assert.Equal(isSame, ConnectionStrings.DatabaseOf(one) == ConnectionStrings.DatabaseOf(other));

    [Theory]
    [InlineData(true, "Data Source=:memory:")]
    [InlineData(true, "Data Source=a; mode = memory; Cache=Shared")]
    [InlineData(true, "Filename=file:a?mode=memory&cache=shared")]
    [InlineData(false, "Data Source=a.db;Password=:memory:")]
    [InlineData(false, "Data Source=a.db;Journal Mode=Memory")]
    public void A_file_is_not_taken_for_memory(bool isInMemory, string connection) =>
        Assert.Equal(isInMemory, ConnectionStrings.IsInMemory(connection));

    private static Config Started(Config config, string path) =>
        config.GetConfig(path).WithFallback(config.GetConfig("akka.persistence.journal-plugin-fallback"));

    private Config Guarded(bool keepsJournal, params Setup[] setups)
    {
        var settings = new Settings(null, Own, ActorSystemSetup.Create(setups));
        StoreGuard.Require(settings, new LabStores(_folder.FullName, "n1") { KeepsJournal = keepsJournal });
        settings.InjectTopLevelFallback(SqlPersistence.DefaultConfiguration.WithFallback(Akka.Persistence.Persistence.DefaultConfig()));
        return settings.Config;
    }

    private sealed class OwnDurableStore : ReceiveActor
    {
        public OwnDurableStore(Config durable) => ReceiveAny(_ => Sender.Tell(durable));
    }
}
