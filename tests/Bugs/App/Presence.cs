using Akka.Cluster;
using Akka.DistributedData;

namespace Bugs;

/// <summary>Who is online, as one replicated set. Each node adds and removes only its own sessions.</summary>
public sealed class Presence : ReceiveActor
{
    private readonly ORSetKey<long> _key = new("online");
    private readonly DistributedData _data = DistributedData.Get(Context.System);
    private readonly Stack<long> _sessions = new();

    public Presence()
    {
        var self = Cluster.Get(Context.System);
        Receive<Open>(open =>
        {
            _sessions.Push(open.Session);
            Update(online => online.Add(self, open.Session));
        });
        Receive<CloseLast>(_ => _sessions.Count > 0, _ =>
        {
            var last = _sessions.Pop();
            Update(online => online.Remove(self, last));
        });
        Receive<RenewLast>(_ => _sessions.Count > 0, renew =>
        {
            var last = _sessions.Pop();
            _sessions.Push(renew.Session);
            Update(online => online.Remove(self, last).Add(self, renew.Session));
        });
        ReceiveAsync<ListMissing>(async _ =>
        {
            var online = await _data.GetAsync(_key, ReadLocal.Instance) ?? ORSet<long>.Empty;
            Sender.Tell(new Items([.. _sessions.Except(online)]));
        });
        Receive<CloseLast>(_ => Sender.Tell(Akka.Done.Instance));
        Receive<RenewLast>(_ => Sender.Tell(Akka.Done.Instance));
    }

    public static void AddTo(AkkaConfigurationBuilder akka) => akka
        .WithDistributedData(_ => { })
        .WithActors((system, registry) => registry.Register<Presence>(system.ActorOf<Presence>("presence")));

    private void Update(Func<ORSet<long>, ORSet<long>> change) =>
        _data.Replicator.Forward(Dsl.Update(_key, ORSet<long>.Empty, WriteLocal.Instance, change));

    public sealed record Open(long Session);

    public sealed record CloseLast;

    /// <summary>Gives the latest session a new number, in one update.</summary>
    public sealed record RenewLast(long Session);
}
