using System.Threading.Channels;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.DistributedData;
using Akka.Persistence;

namespace ActorLab.Specs;

/// <summary>What plain actors store outlives their node, and does not outlive their spec.</summary>
[Trait("Tier", "CI")]
public sealed class SpecStoreSpecs(ITestOutputHelper output)
{
    [Theory(Timeout = LabSpec.Limit)]
    [InlineData("")]
    [InlineData("akka.persistence.snapshot-store.local.dir = tallies")]
    public async Task A_snapshot_outlives_its_node_but_not_its_spec(string hocon)
    {
        for (var run = 0; run < 2; run++)
        {
            await using var spec = await Start(hocon);
            Assert.Equal(1, await Mark(spec[n1]));
            await spec.Crash(n1);
            await spec.Restart(n1);
            Assert.Equal(2, await Mark(spec[n1]));
        }

        static Task<int> Mark(SpecNode node) => node.System.ActorOf<Tally>().Ask<int>("mark", Patience.Usual);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_crash_loses_a_durable_write_that_was_waiting()
    {
        await using var spec = await Start("akka.cluster.distributed-data.durable { keys = [visits], lmdb.write-behind-interval = 60s }");
        var key = new GSetKey<int>("visits");
        var update = Dsl.Update(key, GSet<int>.Empty, WriteLocal.Instance, visits => visits.Add(1));
        await DistributedData.Get(spec[n1].System).Replicator.Ask<UpdateSuccess>(update, Patience.Usual);

        await spec.Crash(n1);
        await spec.Restart(n1);

        var answer = await DistributedData.Get(spec[n1].System).Replicator.Ask(Dsl.Get(key, ReadLocal.Instance), Patience.Usual);
        Assert.IsType<NotFound>(answer);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_durable_key_outlives_its_node_but_not_its_spec()
    {
        for (var run = 0; run < 2; run++)
        {
            await using var spec = await Start("akka.cluster.distributed-data.durable.keys = [visits]");
            Assert.Equal(1UL, await Visit(spec[n1]));
            await spec.Crash(n1);
            await spec.Restart(n1);
            Assert.Equal(2UL, await Visit(spec[n1]));
        }

        static async Task<ulong> Visit(SpecNode node)
        {
            var (replicator, key) = (DistributedData.Get(node.System).Replicator, new GCounterKey("visits"));
            var update = Dsl.Update(key, GCounter.Empty, WriteLocal.Instance, visits => visits.Increment(node.Cluster));
            await replicator.Ask<UpdateSuccess>(update, Patience.Usual);
            return (await replicator.Ask<GetSuccess>(Dsl.Get(key, ReadLocal.Instance), Patience.Usual)).Get(key).Value;
        }
    }

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_remembered_entity_returns_after_all_nodes_crash_but_not_in_the_next_spec(bool isHosted)
    {
        var started = Channel.CreateUnbounded<string>();
        var routing = HashCodeMessageExtractor.Create(1, _ => null);
        Func<string, Props> entity = id => Props.Create(() => new Entity(id, started.Writer));
        var remembering = new ShardOptions
        {
            StateStoreMode = StateStoreMode.DData,
            RememberEntities = true,
            RememberEntitiesStore = RememberEntitiesStore.DData,
        };
        var options = isHosted
            ? new SpecOptions
            {
                ConfigureAkka = (akka, _) => akka.WithClustering().WithShardRegion<Entity>("carts", entity, routing, remembering),
            }
            : new SpecOptions
            {
                Config = "akka.cluster.sharding.remember-entities = on",
                Actors = system => ClusterSharding.Get(system).StartAsync("carts", entity, ClusterShardingSettings.Create(system), routing),
            };

        foreach (var id in new[] { "ann", "bob" })
        {
            await using var spec = await LabSpec.Start(output, options with { Nodes = 2 });
            var carts = ClusterSharding.Get(spec[n1].System).ShardRegion("carts");
            await carts.Ask<string>(new ShardingEnvelope(id, "hello"), Patience.Usual);

            // The one shard starts the entities that it remembers first, so one of the earlier spec would come before this one.
            Assert.Equal(id, await started.Reader.ReadAsync());

            await spec.Crash(n1, n2);
            await spec.Restart(n1, n2);
            Assert.Equal(id, await started.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromMinutes(1)));
        }
    }

    private Task<LabSpec> Start(string hocon) =>
        LabSpec.Start(output, new SpecOptions { Nodes = 1, Actors = _ => Task.CompletedTask, Config = hocon });

    private sealed class Entity : ReceiveActor
    {
        public Entity(string id, ChannelWriter<string> started)
        {
            started.TryWrite(id);
            ReceiveAny(_ => Sender.Tell(id));
        }
    }

    /// <summary>It keeps its count only in snapshots.</summary>
    private sealed class Tally : ReceivePersistentActor
    {
        private int _marks;

        public Tally()
        {
            IActorRef asker = ActorRefs.Nobody;
            Recover<SnapshotOffer>(offer => _marks = (int)offer.Snapshot);
            Command<string>(mark => Persist(mark, _ =>
            {
                asker = Sender;
                SaveSnapshot(++_marks);
            }));
            Command<SaveSnapshotSuccess>(_ => asker.Tell(_marks));
        }

        public override string PersistenceId => "tally";
    }
}
