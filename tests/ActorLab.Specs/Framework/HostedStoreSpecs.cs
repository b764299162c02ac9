using Akka.Actor;
using Akka.DistributedData;
using Akka.Hosting;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.Persistence.Query;
using Akka.Persistence.Sql.Hosting;
using Akka.Persistence.Sql.Query;
using Akka.Streams.Dsl;
using LinqToDB;

namespace ActorLab.Specs;

/// <summary>An application's persistence plug-ins get the spec's stores, and never open their own.</summary>
[Trait("Tier", "CI")]
public sealed class HostedStoreSpecs(ITestOutputHelper output) : IDisposable
{
    private const string InDatabase = """
        akka.persistence.journal { plugin = akka.persistence.journal.other, other.class = "Other.Journal, Other" }
        akka.persistence.snapshot-store { plugin = akka.persistence.snapshot-store.other, other.class = "Other.Snapshots, Other" }
        """;

    private const string InSqliteMemory = """
        akka.persistence.journal.plugin = akka.persistence.journal.sql
        akka.persistence.journal.sql { connection-string = "Data Source=:memory:", provider-name = SQLite.MS }
        """;

    /// <summary>The first use of the SQL library takes long on a busy machine.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);

    private readonly DirectoryInfo _real = Directory.CreateTempSubdirectory("actorlab-real-");

    private string Connection => $"Data Source={Path.Combine(_real.FullName, "real.db")}";

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData("connection string")]
    [InlineData("data options")]
    [InlineData("PostgreSQL")]
    public async Task Sql_plug_ins_share_a_database_of_the_spec(string kind)
    {
        await new Orders(output, isQueried: true, akka => _ = kind switch
        {
            "data options" => akka.WithSqlPersistence(new DataOptions().UseConnectionString(ProviderName.SQLiteMS, Connection)),
            "PostgreSQL" => akka.WithSqlPersistence($"Host={_real.FullName}", ProviderName.PostgreSQL15, schemaName: "shop"),
            _ => akka.WithSqlPersistence(Connection, ProviderName.SQLiteMS),
        }).Run();
        Assert.Empty(_real.GetFileSystemInfos());
    }

    [Fact(Timeout = LabSpec.Limit)]
    public Task Any_other_journal_is_replaced_by_one_that_the_nodes_share() =>
        new Orders(output, isQueried: false, akka => akka.AddHocon(InDatabase, HoconAddMode.Prepend)).Run();

    /// <param name="hocon">The application's settings.</param>
    /// <param name="command">Has the counter keep its number in an event, in a snapshot, or in a snapshot when it stops.</param>
    /// <param name="onOtherNode">What another node then finds.</param>
    /// <param name="afterCrash">What the same node finds after a crash.</param>
    [Theory(Timeout = LabSpec.Limit)]
    [InlineData("", "event", 0, 0)]
    [InlineData("akka.persistence.journal.plugin = akka.persistence.journal.inmem", "event", 0, 0)]
    [InlineData(InSqliteMemory, "event", 0, 0)]
    [InlineData(InDatabase, "event", 1, 1)]
    [InlineData("", "snapshot", 0, 1)]
    [InlineData("akka.persistence.snapshot-store.plugin = akka.persistence.snapshot-store.inmem", "snapshot", 0, 0)]
    [InlineData(InDatabase, "snapshot", 1, 1)]
    [InlineData(InDatabase, "at the end", 0, 0)]
    public async Task A_store_keeps_and_shares_what_it_would_in_production(string hocon, string command, int onOtherNode, int afterCrash)
    {
        await using var spec = await Start(hocon, nodes: 2);

        Assert.Equal(1, await Ask(spec[n2], command));
        Assert.Equal(onOtherNode, await Ask(spec[n1], "read"));
        await spec.Crash(n1, n2);
        await spec.Restart(n1, n2);
        Assert.Equal(afterCrash, await Ask(spec[n2], "read"));
    }

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData("akka.actor.provider = cluster", "event", 0)]
    [InlineData("akka.actor.provider = cluster", "snapshot", 0)]
    [InlineData("", "event", 1)]
    public async Task Plain_actors_share_no_store_under_an_applications_HOCON(string hocon, string command, int onOtherNode)
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions { Nodes = 2, Actors = _ => Task.CompletedTask, Config = hocon });

        Assert.Equal(1, await Ask(spec[n2], command));
        Assert.Equal(onOtherNode, await Ask(spec[n1], "read"));
    }

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData("akka.remote.dot-netty.tcp.port = 4053", true)]
    [InlineData("akka.remote.dot-netty.tcp.port = 0", false)]
    [InlineData("akka.remote.dot-netty.tcp.port = 0\nakka.cluster.distributed-data.durable.lmdb.dir = keys", true)]
    public async Task A_durable_key_returns_only_if_LMDB_would_find_its_folder(string hocon, bool returns)
    {
        await using var spec = await Start($"{hocon}\nakka.cluster.distributed-data.durable.keys = [visits]", nodes: 1);
        var key = new GSetKey<int>("visits");
        var update = Dsl.Update(key, GSet<int>.Empty, WriteLocal.Instance, visits => visits.Add(1));
        await DistributedData.Get(spec[n1].System).Replicator.Ask<UpdateSuccess>(update, Limit);

        await spec.Crash(n1);
        await spec.Restart(n1);

        var answer = await DistributedData.Get(spec[n1].System).Replicator.Ask(Dsl.Get(key, ReadLocal.Instance), Limit);
        Assert.Equal(returns, answer is GetSuccess);
    }

    public void Dispose() => _real.Delete(recursive: true);

    private static Task<int> Ask(SpecNode node, string command) => node.System.ActorOf<Counter>().Ask<int>(command, Limit);

    private Task<LabSpec> Start(string hocon, int nodes) => LabSpec.Start(
        output, new SpecOptions { Nodes = nodes, ConfigureAkka = (akka, _) => akka.AddHocon($"shop = 1\n{hocon}", HoconAddMode.Prepend) });

    private sealed class Counter : ReceivePersistentActor
    {
        private int _count;
        private bool _savesAtTheEnd;

        public Counter()
        {
            IActorRef asker = ActorRefs.Nobody;
            Recover<SnapshotOffer>(offer => _count = (int)offer.Snapshot);
            Recover<string>(_ => _count++);
            Command<string>(command => command == "event", command => Persist(command, _ => Sender.Tell(++_count)));
            Command<string>(command => command == "snapshot", _ =>
            {
                asker = Sender;
                SaveSnapshot(++_count);
            });
            Command<string>(command => command == "at the end", _ =>
            {
                _savesAtTheEnd = true;
                Sender.Tell(++_count);
            });
            Command<string>(_ => Sender.Tell(_count));
            Command<SaveSnapshotSuccess>(_ => asker.Tell(_count));
        }

        public override string PersistenceId => "counter";

        protected override void PostStop()
        {
            if (_savesAtTheEnd)
            {
                SaveSnapshot(_count);
            }

            base.PostStop();
        }
    }

    private sealed class Orders(ITestOutputHelper output, bool isQueried, Action<AkkaConfigurationBuilder> addStores)
        : MultiNodeLabSpec(new SpecOptions { Nodes = 2, ConfigureAkka = (akka, _) => addStores(akka) }, output)
    {
        public Task Run() => RunOnAllNodesAsync(async () =>
        {
            await RunOnAsync(async () =>
            {
                Assert.Equal(1, await Place());
                TestConductor.FailJournal(n1);
                await ExpectTerminatedAsync(await WatchAsync(Sys.ActorOf<Book>()));
            }, n1);
            await EnterBarrierAsync("placed");

            await RunOnAsync(async () => Assert.Equal(2, await Place()), n2);
            if (isQueried && IsNode(n2))
            {
                var queries = Sys.ReadJournalFor<SqlReadJournal>(SqlReadJournal.Identifier);
                var orders = queries.EventsByTag("order", Offset.NoOffset()).Take(2).Select(order => order.SequenceNr);
                Assert.Equal([1, 2], await orders.RunWith(Sink.Seq<long>(), Sys).WaitAsync(Limit));
            }
        });

        private Task<int> Place() => Sys.ActorOf<Book>().Ask<int>("nails", Limit);
    }

    private sealed class Book : ReceivePersistentActor
    {
        private int _orders;

        public Book()
        {
            Recover<string>(_ => _orders++);
            Command<string>(order => Persist(new Tagged(order, ["order"]), _ => Sender.Tell(++_orders)));
        }

        public override string PersistenceId => "book";
    }
}
