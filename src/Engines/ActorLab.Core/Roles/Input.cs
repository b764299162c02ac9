namespace ActorLab.Core;

/// <summary>What triggers a turn: a boot, a message or a timer.</summary>
public abstract record Input
{
    private Input()
    {
    }

    /// <summary>The node started, or restarted with this disk.</summary>
    public sealed record Boot(object Disk) : Input;

    /// <summary>
    /// A message arrived. It is a user's operation if the sender is <see cref="Address.Outside"/>. The result of an <see cref="IWork"/>
    /// arrives this way too, with the role itself as the sender.
    /// </summary>
    public sealed record Deliver(Address Sender, object Message) : Input;

    public sealed record Expire(Timer Timer) : Input;
}
