namespace ActorLab.Core;

/// <summary>
/// One participant of an algorithm, written as a deterministic state machine. Its handlers are pure: they read only their arguments and the
/// role's configuration, return the next state, and use the turn for everything else (messages, timers, random choices, the clock). A role
/// must not have mutable fields. The same object runs on the cluster, in the simulator and in the model checker.
/// </summary>
/// <typeparam name="TState">All of the role's state; an immutable record.</typeparam>
/// <typeparam name="TDisk">The part of the state that survives a crash; <see cref="NoDisk"/> if nothing does.</typeparam>
/// <typeparam name="TMessage">The messages of the algorithm: one abstract record with nested sealed ones.</typeparam>
public interface IRole<TState, TDisk, TMessage>
    where TState : class, IOnDisk<TDisk>
    where TDisk : class
    where TMessage : class
{
    /// <summary>The disk of a node that has never run before.</summary>
    TDisk EmptyDisk { get; }

    /// <summary>
    /// Builds the role's state from its disk, at the first start and after every crash. The first start gets <see cref="EmptyDisk"/>.
    /// </summary>
    TState Boot(TDisk disk, Turn<TMessage> turn);

    /// <summary>
    /// Handles one message and returns the next state. Users' operations arrive as messages from <see cref="Address.Outside"/>.
    /// </summary>
    TState Receive(TState state, Address sender, TMessage message, Turn<TMessage> turn);

    /// <summary>Handles the expiry of a timer that this role started and did not cancel, and returns the next state.</summary>
    TState Expire(TState state, Timer timer, Turn<TMessage> turn) => state;
}

/// <summary>
/// A state with a part, <see cref="Disk"/>, that survives a crash. The host writes that part after every turn that replaces it with a
/// different object.
/// </summary>
public interface IOnDisk<out TDisk>
{
    TDisk Disk { get; }
}

/// <summary>The disk of a role that forgets everything in a crash.</summary>
[MemoryPack.MemoryPackable]
public sealed partial record NoDisk
{
    public static readonly NoDisk Instance = new();
}

/// <summary>
/// A disk that can describe what changed, so that the host journals the change instead of the whole disk. For any two successive disks,
/// <c>earlier.Apply(later.DeltaSince(earlier))</c> must equal <c>later</c>.
/// </summary>
public interface IDeltaDisk<TSelf, TDelta>
    where TSelf : class, IDeltaDisk<TSelf, TDelta>
{
    TDelta DeltaSince(TSelf earlier);

    TSelf Apply(TDelta delta);
}
