using Akka.Actor;

namespace Suite;

public sealed class Echo : ReceiveActor
{
    public Echo() => ReceiveAny(message => Sender.Tell(message));
}

public sealed class Relay : ReceiveActor
{
    public Relay(IActorRef next) => ReceiveAny(next.Forward);
}
