namespace ActorLab.Core;

/// <summary>
/// A message of a protocol that several algorithms use in addition to their own, such as the one between a replicated service and its
/// clients.
/// </summary>
public interface ISharedMessage;

/// <summary>
/// A role that handles a shared protocol in addition to its own <typeparamref name="TMessage"/>. Both must be MemoryPack unions with no tag
/// in common, because the first byte of a message tells them apart.
/// </summary>
/// <typeparam name="TState">The role's state.</typeparam>
/// <typeparam name="TShared">The shared protocol.</typeparam>
/// <typeparam name="TMessage">The messages of the algorithm.</typeparam>
/// <remarks>
/// Tags are assigned by hand: protocols begin at 0, <c>StoreMessage</c> has 20 to 30, and operations 249. Wrapping shared messages in
/// each algorithm's union would break stored operations, and a common base type would let a role send any algorithm's messages.
/// </remarks>
public interface IHears<TState, TShared, TMessage>
    where TState : class
    where TShared : class, ISharedMessage
    where TMessage : class
{
    /// <summary>Handles one message of the shared protocol.</summary>
    TState Hear(TState state, Address sender, TShared message, Turn<TMessage> turn);
}
