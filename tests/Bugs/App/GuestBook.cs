using Akka.Cluster;
using Akka.DistributedData;

namespace Bugs;

/// <summary>A replicated set that only grows, and is written to a majority. Each node notes the entries that it has seen.</summary>
public sealed class GuestBook : ReceiveActor
{
    public GuestBook()
    {
        var self = Cluster.Get(Context.System);
        var data = DistributedData.Get(Context.System);
        var key = new ORSetKey<long>("guests");
        var majority = new WriteMajority(TimeSpan.FromSeconds(3));
        var seen = new SortedSet<long>();
        data.Replicator.Tell(Dsl.Subscribe(key, Self));

        Receive<Sign>(sign => data.Replicator.Forward(Dsl.Update(key, ORSet<long>.Empty, majority, book => book.Add(self, sign.Guest))));
        Receive<Changed>(changed => seen.UnionWith(changed.Get(key)));
        ReceiveAsync<ListMissing>(async _ =>
        {
            var book = await data.GetAsync(key, ReadLocal.Instance) ?? ORSet<long>.Empty;
            Sender.Tell(new Items([.. seen.Except(book)]));
        });
    }

    /// <summary>By default, the versions of a removed node are pruned only after five minutes.</summary>
    public static void AddTo(AkkaConfigurationBuilder akka) => akka
        .WithDistributedData(_ => { })
        .WithSettings("""
            akka.cluster.distributed-data.pruning-interval = 2s
            akka.cluster.distributed-data.max-pruning-dissemination = 10s
            """)
        .WithActors((system, registry) => registry.Register<GuestBook>(system.ActorOf<GuestBook>("guests")));

    public sealed record Sign(long Guest);
}
