namespace Bugs;

/// <summary>An entity without state. Whether it answers depends on sharding alone.</summary>
public sealed class Greeter : ReceiveActor
{
    public Greeter()
    {
        Receive<Greet>(greet => Sender.Tell(greet.Key));
        Receive<Close>(_ => Context.Stop(Self));
    }

    public static void AddTo(AkkaConfigurationBuilder akka) => akka.WithEntities<Greeter>((_, _) => Props.Create<Greeter>());

    public sealed record Greet(string Key) : IHasKey;
}
