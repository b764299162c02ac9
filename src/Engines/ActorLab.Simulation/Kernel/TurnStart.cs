using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>What starts a turn, and what a trace says about it.</summary>
internal readonly record struct TurnStart(TraceKind Kind, Address Sender, object? Message, Timer? Timer)
{
    public Place? Peer { get; init; }

    public long Number { get; init; }

    public long Cause { get; init; } = -1;

    public ulong Detail { get; init; }

    /// <summary>The message in words, where they are known from its sending.</summary>
    public string? Text { get; init; }

    /// <summary>Takes the turn without building an <see cref="Input"/>, which most turns never need.</summary>
    public Step Take(RoleSlot role) => Kind switch
    {
        TraceKind.Boot => role.Binding.Boot(Message!, role.Context),
        TraceKind.Expire => role.Binding.Expire(role.State!, Timer!, role.Context),
        _ => role.Binding.Receive(role.State!, Sender, Message!, role.Context),
    };

    public Input AsInput() => Kind switch
    {
        TraceKind.Boot => new Input.Boot(Message!),
        TraceKind.Expire => new Input.Expire(Timer!),
        _ => new Input.Deliver(Sender, Message!),
    };

    /// <summary>What a kept trace says: text, and fingerprint of the state after.</summary>
    /// <param name="step">What came of the turn; null where it threw.</param>
    /// <param name="states">Knows the states of the role before; null where no fingerprints are wanted.</param>
    public EventRecord Record(Step? step, CanonicalMemory? states) =>
        new(Text ?? Timer?.Name ?? Canonical.Text(Message), step is null || states is null ? 0 : states.Fingerprint(step.State));
}
