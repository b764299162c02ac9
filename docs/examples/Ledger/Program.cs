using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;
using Ledger;
using Microsoft.Extensions.Hosting;

const string Settings = """
    akka.cluster.seed-node-timeout = 2s
    akka.cluster.split-brain-resolver.stable-after = 6s
    akka.remote.retry-gate-closed-for = 1s
    akka.persistence.journal-plugin-fallback.circuit-breaker.reset-timeout = 2s
    akka.persistence.journal.sql.replay-filter.mode = off
    """;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddAkka("ledger", akka => akka
    .AddHocon(Settings, HoconAddMode.Prepend)
    .WithRemoting("0.0.0.0", 4053)
    .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://ledger@a.ledger.invalid:4053"] })
    .WithSqlPersistence("Host=db.ledger.invalid;Database=ledger", LinqToDB.ProviderName.PostgreSQL15)
    .WithShardRegion<Account>(
        "accounts", id => Props.Create(() => new Account(id)), HashCodeMessageExtractor.Create(4, message => (message as Change)?.Account),
        new ShardOptions { StateStoreMode = StateStoreMode.DData, HandOffStopMessage = new Close() }));
builder.Build().Run();
