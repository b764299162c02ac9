using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// A user's operation as it is delivered to a role, in the same form for every algorithm. The role ends it by calling one of three methods
/// of its <see cref="Turn{TMessage}"/>: <c>Answer</c> if it took effect, <c>Refuse</c> if it did not and never will, or <c>Doubt</c> if the
/// outcome is unknown.
/// </summary>
/// <param name="Operation">
/// The number to pass when ending the operation. Numbers start at 1 and are unique while the role runs; 0 means that nobody is waiting for
/// the outcome.
/// </param>
/// <param name="Command">What the user asked for.</param>
/// <param name="Limit">How long the user will wait; null if the host does not say.</param>
public sealed record Invoke(long Operation, object Command, TimeSpan? Limit = null)
{
    public override string ToString() =>
        $"Invoke {{ Operation = {Operation}, Command = {Canonical.Text(Command)}{(Limit is { } limit ? $", Limit = {limit}" : "")} }}";
}

/// <summary>A role that serves users' operations.</summary>
/// <typeparam name="TState">The role's state.</typeparam>
/// <typeparam name="TCommand">What users ask for; hosts and files write it with MemoryPack.</typeparam>
/// <typeparam name="TMessage">The messages of the algorithm.</typeparam>
public interface IServes<TState, TCommand, TMessage>
    where TState : class
    where TCommand : notnull
    where TMessage : class
{
    /// <summary>
    /// The first byte of a serialized operation. It must differ from the union tag of every message that the role receives.
    /// </summary>
    byte OperationTag => 249;

    /// <summary>Whether the role wants to be told how long users will wait, in <see cref="Invoke.Limit"/>.</summary>
    bool KeepsTime => false;

    /// <summary>
    /// Starts a user's operation and returns the next state. The invocation is already in the history; the role only has to end the
    /// operation, in this turn or a later one.
    /// </summary>
    TState Serve(TState state, Invoke invoke, TCommand command, Turn<TMessage> turn);
}

/// <summary>An operation as it is stored.</summary>
[MemoryPackable]
internal sealed partial record StoredInvoke<TCommand>(long Operation, TCommand Command, TimeSpan Limit);
