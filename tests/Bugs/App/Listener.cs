using Akka.Cluster;
using Akka.Cluster.Tools.PublishSubscribe;

namespace Bugs;

/// <summary>Each node subscribes to one topic, and answers a roll call that names it.</summary>
public sealed class Listener : ReceiveActor
{
    private const string Topic = "news";

    public Listener()
    {
        var self = Cluster.Get(Context.System).SelfAddress.ToString();
        DistributedPubSub.Get(Context.System).Mediator.Tell(new Subscribe(Topic, Self));
        Receive<SubscribeAck>(_ => { });
        Receive<string>(called =>
        {
            if (called == self)
            {
                Sender.Tell(self);
            }
        });
    }

    public static void AddTo(AkkaConfigurationBuilder akka) =>
        akka.WithDistributedPubSub(role: "").WithActors((system, _) => system.ActorOf<Listener>("listener"));

    /// <summary>Publishes the address of each member, and waits until all have answered.</summary>
    public static Task<string[]> CallRoll(ActorSystem system, TimeSpan limit) => Task.WhenAll(Cluster.Get(system).State.Members
        .Select(member => DistributedPubSub.Get(system).Mediator.Ask<string>(new Publish(Topic, member.Address.ToString()), limit)));
}
