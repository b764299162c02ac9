using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Something that a trace can tell: either a step of the record of messages, or an act of the user's methods.</summary>
internal sealed class TraceItem
{
    /// <param name="step">Of the record.</param>
    /// <param name="place">Its index there.</param>
    /// <param name="operation">That has led to it.</param>
    public TraceItem(MessageStep step, int place, Act? operation)
    {
        Step = step;
        StepsSoFar = place + 1;
        At = step.At;
        Node = step.Actor.Node;
        Actor = step.Actor.Kind == PlaceKind.Code ? "" : step.Actor.Title();
        Operation = operation;
        Turn = step.What == HopEvent.Sent ? step.Hop!.Cause : step.Hop?.Id ?? 0;
        Sources = step.Source is var (file, line) ? [new SourceLine(file, line)] : [];
    }

    public TraceItem(Act act, long at, SimulatedRecord record)
    {
        Act = act;
        StepsSoFar = record.StepsBefore(act);
        At = at;
        Node = act.Node;
        Actor = act.Actor;
        Operation = act.Operation;
        Turn = record.HopOf(act);
        Sources = act.Sources;
    }

    public MessageStep? Step { get; }

    public Act? Act { get; }

    /// <summary>How many steps the record has once it has happened.</summary>
    public int StepsSoFar { get; }

    /// <summary>In microseconds from the start of the storm.</summary>
    public long At { get; }

    public string Node { get; }

    /// <inheritdoc cref="Act.Actor"/>
    public string Actor { get; }

    /// <summary>The operation that has led to it; null if none has, and for an event in an actor's life.</summary>
    public Act? Operation { get; }

    /// <summary>The id of the hop in whose handling it happens; 0 for none.</summary>
    public int Turn { get; }

    public IReadOnlyList<SourceLine> Sources { get; }

    /// <summary>The hop that it sends; null if it is no sending.</summary>
    public Hop? Sent => Step is { What: HopEvent.Sent } ? Step.Hop : null;

    /// <summary>The hop that it takes from a mailbox; null if it takes none.</summary>
    public Hop? Taken => Step is { What: HopEvent.Taken } ? Step.Hop : null;

    /// <summary>Whether an actor starts, recovers, throws or stops.</summary>
    public static bool IsOfLife(MessageStep step) =>
        step.What is HopEvent.Started or HopEvent.Restarted or HopEvent.Threw or HopEvent.Stopped
        || step is { What: HopEvent.Taken, Hop.Journal.Outcome: JournalOutcome.Recovered or JournalOutcome.RecoveryFailed };
}
