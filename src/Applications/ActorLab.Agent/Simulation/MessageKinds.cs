using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Internal;

namespace ActorLab.Agent;

/// <summary>
/// Reports which classes of actor send which messages to which. For the actors of sharding and singletons, the message that the sender is
/// handling counts too: how it reacts to a message is all that shows of its state.
/// </summary>
internal static class MessageKinds
{
    private static readonly HashSet<(nint, nint, nint, nint)> Known = [];

    public static void Note(ActorCell to, object message, AgentChannel channel)
    {
        var from = InternalCurrentActorCellKeeper.Current;
        var sender = from?.Props.Type;
        var handled = from?.CurrentMessage?.GetType();
        var sent = message.GetType();
        if (channel.OnReached is not { } report || !Known.Add((IdOf(sender), IdOf(handled), IdOf(sent), IdOf(to.Props.Type))))
        {
            return;
        }

        using var outside = new HookSwitch.Off();
        report($"messages: {sender?.Name} sends {sent.Name} to {to.Props.Type?.Name}");
        if (sender?.Namespace?.Split('.') is ["Akka", "Cluster", "Sharding", ..] or ["Akka", "Cluster", "Tools", "Singleton"])
        {
            var part = sender.Namespace.EndsWith("Singleton", StringComparison.Ordinal) ? "singletons" : "shards";
            report($"{part}: {sender.Name} gets {handled?.Name} and sends {sent.Name}");
        }
    }

    private static nint IdOf(Type? type) => type?.TypeHandle.Value ?? 0;
}
