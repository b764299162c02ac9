using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Persistence;

namespace ActorLab.Specs.Examples;

/// <summary>A sharded, persistent entity comes back on another node when its own node crashes.</summary>
[Trait("Tier", "CI")]
public sealed class ShardingSpec(ITestOutputHelper output) : MultiNodeLabSpec(new SpecOptions { Actors = StartCarts }, output)
{
    private IActorRef Carts => ClusterSharding.Get(Sys).ShardRegion("carts");

    [Fact(Timeout = LabSpec.Limit)]
    public Task A_cart_keeps_its_items_when_its_node_crashes() => RunOnAllNodesAsync(async () =>
    {
        Carts.Tell(new ShardingEnvelope("ann", new Add($"a book from {Myself}")), TestActor);
        var added = await ExpectMsgAsync<Contents>();
        var host = Nodes.Single(node => $"{Node(node).Address}" == added.Host);
        await EnterBarrierAsync("filled");

        await RunOnAsync(() => TestConductor.ExitAsync(host), host);
        await EnterBarrierAsync("crashed");

        await RunOnAsync(() => AwaitAssertAsync(async () =>
        {
            var probe = CreateTestProbe();
            Carts.Tell(new ShardingEnvelope("ann", new Look()), probe);
            await probe.ExpectMsgAsync<Contents>(cart => cart.Items == 3, TimeSpan.FromSeconds(1));
        }, TimeSpan.FromMinutes(1)), Nodes.Remove(host));
    });

    private static Task StartCarts(ActorSystem system) => ClusterSharding.Get(system).StartAsync(
        "carts", id => Props.Create<Cart>(id), ClusterShardingSettings.Create(system), HashCodeMessageExtractor.Create(10, _ => null));

    private sealed record Add(string Item);

    private sealed record Look;

    private sealed record Contents(int Items, string Host);

    private sealed class Cart : ReceivePersistentActor
    {
        private int _items;

        public Cart(string id)
        {
            var host = $"{Akka.Cluster.Cluster.Get(Context.System).SelfAddress}";
            PersistenceId = $"cart-{id}";
            Recover<Add>(_ => _items++);
            Command<Add>(add => Persist(add, _ => Sender.Tell(new Contents(++_items, host))));
            Command<Look>(_ => Sender.Tell(new Contents(_items, host)));
        }

        public override string PersistenceId { get; }
    }
}
