using ActorLab.Agent;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.TestKit.Xunit2;

namespace ActorLab.Specs.Applications;

/// <remarks>A program without Akka cannot load this class. The specs that simulate one show that its description still loads.</remarks>
[Trait("Tier", "CI")]
public sealed class ShardRegionsSpecs() : TestKit("""
    akka.actor.provider = cluster
    akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
    akka.loglevel = OFF
    """)
{
    [Fact]
    public async Task A_node_waits_for_its_regions_but_not_for_its_proxies()
    {
        var system = (ExtendedActorSystem)Sys;
        var sharding = ClusterSharding.Get(system);
        var routing = HashCodeMessageExtractor.Create(maxNumberOfShards: 1, message => message as string);
        await sharding.StartProxyAsync("elsewhere", role: "absent", routing);
        Assert.True(await ShardRegions.AreRegistered(system));

        await sharding.StartAsync("here", Props.Empty, ClusterShardingSettings.Create(system), routing);
        Assert.False(await ShardRegions.AreRegistered(system));

        var cluster = Akka.Cluster.Cluster.Get(system);
        cluster.Join(cluster.SelfAddress);
        await AwaitConditionAsync(() => ShardRegions.AreRegistered(system), TimeSpan.FromMinutes(1), TimeSpan.FromMilliseconds(100));
    }
}
