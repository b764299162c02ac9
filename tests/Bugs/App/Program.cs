using Bugs;
using Microsoft.Extensions.Hosting;

var builder = Host.CreateApplicationBuilder(args);
Action<AkkaConfigurationBuilder> addFeature = builder.Configuration["FEATURE"] switch
{
    "Membership" => AddNothing,
    "Snapshots" => Cart.AddWithFrequentSnapshots,
    "SqlDefaults" => Cart.AddOnSqlDefaults,
    "RememberedEntities" => Cart.AddRemembered,
    "StartedEntities" => Job.AddTo,
    "LastingEntities" => Sensor.AddTo,
    "Rebalancing" => Greeter.AddTo,
    "Singleton" => Leader.AddTo,
    "SingletonHealth" => Leader.AddWithHealthCheck,
    "PersistAll" => Order.AddTo,
    "AsyncPersistHandlers" or "AsyncCommandHandlers" => Ledger.AddTo,
    "TagQuery" => Sales.AddTo,
    "Delivery" => akka => Outbox.AddTo(akka, isDurable: false),
    "DurableDelivery" => akka => Outbox.AddTo(akka, isDurable: true),
    "ShardedDelivery" => akka => ShardedOutbox.AddTo(akka, isDurable: false),
    "DurableShardedDelivery" => akka => ShardedOutbox.AddTo(akka, isDurable: true),
    "PublishSubscribe" => Listener.AddTo,
    "SetPruning" => GuestBook.AddTo,
    "ReplicatedMap" => Visitors.AddTo,
    "SetRemovals" or "SetReplacements" => Presence.AddTo,
#if MANAGEMENT
    "Bootstrap" => Discovery.AddTo,
#endif
    var other => throw new InvalidOperationException($"This build has no feature \"{other}\": set FEATURE to a name in Program.cs."),
};

builder.Services.AddAkka("app", akka => addFeature(akka.WithCluster()));
builder.Build().Run();

static void AddNothing(AkkaConfigurationBuilder akka)
{
}
