using System.Text.Json.Serialization;

namespace ActorLab.Core;

/// <summary>The kinds of events in a trace.</summary>
public enum TraceKind
{
    Boot,
    Deliver,
    Expire,
    Operation,
    Send,
    Drop,
    Duplicate,
    Crash,
    Restart,
    Pause,
    Resume,
    Fault,
    Note,
    Report,
    Violation,

    /// <summary>A labelled step of a model over shared variables.</summary>
    Step,

    /// <summary>A role or node shut down cleanly on request. Its memory is lost as in a crash, but nothing failed.</summary>
    Stop,
}

/// <summary>One event in a trace.</summary>
/// <param name="Index">Its position in the host's trace, counting from 0 without gaps.</param>
/// <param name="At">Microseconds on the host's clock since the run began.</param>
/// <param name="Kind">What happened.</param>
/// <param name="Where">The address that took the turn or sent the message; only the node, for a crash.</param>
/// <param name="Peer">The other end of a message.</param>
/// <param name="Message">The message's number, which is the same for its send, drop and delivery; 0 if there is no message.</param>
/// <param name="Cause">The index of the event that led to this one; -1 if there is none.</param>
/// <param name="Text">The message, timer, note or fault, as canonical text.</param>
/// <param name="State">The fingerprint of the state after a turn; zero if the event is not a turn.</param>
public sealed record TraceEvent(
    long Index, long At, TraceKind Kind, Address Where, Address? Peer, long Message, long Cause, string Text,
    UInt128 State)
{
    /// <summary>The scenario that the event belongs to, if several run side by side; null for an event of a whole node.</summary>
    public string? Scenario { get; init; }

    /// <summary>For a note, the highlight of its turn; null if there is none.</summary>
    public Highlight? Highlight { get; init; }

    /// <summary>
    /// The clock values of the event's turn; null if the host does not track them, or the event is not part of a role's turn.
    /// </summary>
    public EventClock? Clock { get; init; }

    /// <summary>The fault that the simulator has injected; null for any other event. A stored trace has only its text.</summary>
    [JsonIgnore]
    public FaultAction? Fault { get; init; }
}
