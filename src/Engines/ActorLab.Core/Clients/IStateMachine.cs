namespace ActorLab.Core;

/// <summary>How a command accesses a replicated state machine.</summary>
public enum Access
{
    /// <summary>The command may change the state, so it goes through the log.</summary>
    Write,

    /// <summary>The command only reads, and must see every write that was acknowledged before it was submitted.</summary>
    Read,

    /// <summary>The command only reads, and may see an older state, so any server can answer it from what it has applied.</summary>
    StaleRead,
}

/// <summary>
/// The state machine of a replicated service, which applies commands in log order. It must be pure and deterministic: equal states and
/// commands give equal states and replies on every server.
/// </summary>
public interface IStateMachine<TState, TCommand, TReply>
{
    TState Initial { get; }

    /// <summary>Applies a command, and returns the next state and the reply. A read-only command returns the same state.</summary>
    (TState State, TReply Reply) Apply(TState state, TCommand command);

    Access AccessOf(TCommand command);

    /// <summary>Validates a command. Returns a sentence that says why it is rejected, or null if it is accepted.</summary>
    string? Refusal(TCommand command);

    /// <summary>The approximate size of the command in a message, in bytes. It is used to limit batches.</summary>
    int SizeOf(TCommand command);
}
