using Accounts;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddSingleton<Teller>();
builder.Services.AddAkka("accounts", akka => akka
    .WithRemoting("localhost", 4053)
    .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://accounts@localhost:4053"] })
    .WithSqlPersistence("Data Source=accounts.db", LinqToDB.ProviderName.SQLiteMS)

    // With Akka.Persistence.Sql 1.5.73, the filter discards the events of an actor that has returned to a node.
    .AddHocon("akka.persistence.journal.sql.replay-filter.mode = off", HoconAddMode.Prepend)
    .WithShardRegion<Account>(
        "accounts",
        id => Props.Create(() => new Account(id)),
        HashCodeMessageExtractor.Create(6, message => (message as IAccountCommand)?.AccountId),
        new ShardOptions { StateStoreMode = StateStoreMode.DData, HandOffStopMessage = new Close() }));

await builder.Build().RunAsync();
