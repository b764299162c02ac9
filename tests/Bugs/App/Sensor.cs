using Akka.Cluster;
using Akka.Cluster.Sharding;

namespace Bugs;

/// <summary>A remembered entity that never passivates. Once it has answered, the cluster must keep it running.</summary>
public sealed class Sensor : ReceiveActor
{
    public Sensor()
    {
        Receive<Start>(start => Sender.Tell(start.Key));
        Receive<Close>(_ => Context.Stop(Self));
    }

    public static void AddTo(AkkaConfigurationBuilder akka) => akka.WithDatabase().WithEntities<Sensor>(
        (_, _) => Props.Create<Sensor>(),
        new ShardOptions { RememberEntities = true, RememberEntitiesStore = RememberEntitiesStore.Eventsourced },
        shards: 20);

    /// <summary>Asks the regions for the keys of the sensors that run, which wakes none.</summary>
    public static async Task<string[]> ListRunning(ActorSystem system, TimeSpan limit)
    {
        var regions = await Task.WhenAll(Cluster.Get(system).State.Members.Select(member => system
            .ActorSelection($"{member.Address}/system/sharding/{nameof(Sensor)}")
            .Ask<CurrentShardRegionState>(GetShardRegionState.Instance, limit)));
        return [.. regions.SelectMany(region => region.Shards).SelectMany(shard => shard.EntityIds)];
    }

    public sealed record Start(string Key) : IHasKey;
}
