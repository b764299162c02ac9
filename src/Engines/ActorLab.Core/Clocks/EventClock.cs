namespace ActorLab.Core;

/// <summary>
/// A role's logical clocks at one turn. They are tracked as the run happens, so any two turns can be compared even if the record of the
/// turns and messages between them is gone.
/// </summary>
/// <param name="Start">
/// Identifies the start of the scenario from which the clocks count. Clocks from different starts are unrelated.
/// </param>
/// <param name="Time">The Lamport clock.</param>
/// <param name="Vector">The vector clock: how many turns of each role this turn knows about, including itself.</param>
public sealed record EventClock(string Start, LamportClock Time, VectorClock Vector)
{
    /// <summary>Returns how this turn is causally related to another.</summary>
    /// <exception cref="ArgumentException">The clocks count from different starts.</exception>
    public Causality Compare(EventClock other) => Start == other.Start
        ? Vector.Compare(other.Vector)
        : throw new ArgumentException($"A clock of {Start} and one of {other.Start} cannot be compared: each counts its own events.");
}
