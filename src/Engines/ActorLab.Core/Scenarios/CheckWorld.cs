using System.Text.Json.Serialization;

namespace ActorLab.Core;

/// <summary>
/// Overrides a scenario's network and fault budget for the model checker. A flag turns that <see cref="Network"/> option on; a null count
/// keeps the scenario's own.
/// </summary>
public sealed record CheckWorld
{
    public bool Lossy { get; init; }

    public bool Duplicating { get; init; }

    public bool Fifo { get; init; }

    public bool NoOpsStay { get; init; }

    public bool LastDelivered { get; init; }

    public bool OneCopy { get; init; }

    public int? Crashes { get; init; }

    public int? Drops { get; init; }

    public int? Duplicates { get; init; }

    /// <summary>Whether any override is set.</summary>
    [JsonIgnore]
    public bool IsGiven => this != new CheckWorld();

    public Scenario ApplyTo(Scenario scenario) => scenario with
    {
        RoundsCommute = scenario.RoundsCommute && !IsGiven, // Where messages meet other fates all orders are tried.
        Network = scenario.Network with
        {
            Lossy = scenario.Network.Lossy || Lossy,
            Duplicating = scenario.Network.Duplicating || Duplicating,
            FifoPerLink = scenario.Network.FifoPerLink || Fifo,
            NoOpDeliversStay = scenario.Network.NoOpDeliversStay || NoOpsStay,
            LastDeliveredCounts = scenario.Network.LastDeliveredCounts || LastDelivered,
            OneCopy = scenario.Network.OneCopy || OneCopy,
        },
        Faults = new FaultBudget(
            Crashes ?? scenario.Faults.Crashes, Drops ?? scenario.Faults.Drops, Duplicates ?? scenario.Faults.Duplicates),
        ValidEnd = IsGiven ? ValidEnds.Anywhere : scenario.ValidEnd, // Its valid ends are those on its own network.
    };
}
