using Akka.Actor;
using Akka.Hosting;
using Akka.Persistence;
using Akka.Persistence.Hosting;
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
        new Orders(output, isQueried: false, akka => akka.WithInMemoryJournal().WithInMemorySnapshotStore()).Run();

    public void Dispose() => _real.Delete(recursive: true);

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
