using Akka.Actor;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>
/// A subscriber that is not an actor. It runs in the publisher's thread, so it sees each event at the time that it happens.
/// </summary>
public sealed class EventTap(ExtendedActorSystem system, Action<object> hear) : MinimalActorRef
{
    public override ActorPath Path { get; } = system.Provider.TempPath();

    public override IActorRefProvider Provider => system.Provider;

    public static void On(ExtendedActorSystem system, Action<object> hear, params Type[] channels)
    {
        var tap = new EventTap(system, hear);
        foreach (var channel in channels)
        {
            system.EventStream.Subscribe(tap, channel);
        }
    }

    protected override void TellInternal(object message, IActorRef sender) => hear(message);
}
