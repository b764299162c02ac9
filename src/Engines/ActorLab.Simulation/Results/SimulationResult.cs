using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>Why a run ended.</summary>
public enum Ending
{
    TimeIsUp,
    TurnsAreUp,
    ConditionReached,

    /// <summary>The scenario's assumption stopped being true.</summary>
    OutsideAssumption,
    Violation,
}

/// <summary>What a run found about one property.</summary>
/// <param name="Property">Its name.</param>
/// <param name="Kind">
/// It is <see cref="VerdictKind.NotJudged"/> for a property that is checked at the end, if the run ended early or had no quiet period, or
/// the check of its history could not decide. The same goes for a formula that a run cannot check, and for every property if the run
/// broke the scenario's assumption.
/// </param>
public sealed record Verdict(string Property, VerdictKind Kind)
{
    public const string TooShort = "It has not come true, but the quiet part was too short for the nodes' timeouts.";

    /// <summary>
    /// Why the property's judge could not decide, as a sentence. Null if it did decide or was not asked, as in a run with no quiet period.
    /// </summary>
    public string? Doubt { get; init; }

    /// <summary>Whether nothing happened that tests the property, so that the run shows nothing of it.</summary>
    public bool IsVacuous { get; init; }
}

/// <summary>A property violation, or an exception in a role, found in a simulated run.</summary>
/// <param name="Property">The name of the property; for an exception in a role, the exception's type.</param>
/// <param name="Reason">The claim, or the message of the exception.</param>
/// <param name="At">The virtual time of the violation.</param>
/// <param name="TraceIndex">The index of the event after which the property was violated.</param>
/// <param name="Where">The address whose turn violated it; null if the event was not a turn.</param>
/// <param name="Error">The exception; null if there was none.</param>
public sealed record Violation(
    string Property, string Reason, TimeSpan At, long TraceIndex, Address? Where, Exception? Error = null)
{
    /// <summary>Of a temporal property: the part of the reason that follows the claim. Otherwise null.</summary>
    public string? Detail { get; init; }

    /// <summary>Names the premise of the property that the run made false; null if all are true.</summary>
    internal string? Headline { get; init; }

    public override string ToString() =>
        (Headline is null ? "" : $"{Headline} ")
        + $"{Property} broken at {At.TotalSeconds:0.000000} s{(Where is { } where ? $" by {where}" : "")}"
        + $" (event {TraceIndex}): {Reason}";
}

/// <summary>Counts of the messages, faults and operations in a run.</summary>
public sealed class SimulationCounts
{
    /// <summary>Messages that roles sent.</summary>
    public long Sent { get; internal set; }

    public long Delivered { get; internal set; }

    /// <summary>Messages that were never delivered: lost, cut off, corrupted, or addressed to a node that was down.</summary>
    public long Dropped { get; internal set; }

    public long Duplicated { get; internal set; }

    /// <summary>
    /// Messages that were lost in the network, rather than at a node that was down. They are included in <see cref="Dropped"/>.
    /// </summary>
    public long Lost { get; internal set; }

    /// <summary>Messages that were discarded because of a bad checksum. They are included in <see cref="Dropped"/>.</summary>
    public long Corrupted { get; internal set; }

    public long Pauses { get; internal set; }

    /// <summary>Crashes that tore a record.</summary>
    public long TornRecords { get; internal set; }

    /// <summary>Acknowledged writes that disks lost.</summary>
    public long ForgottenWrites { get; internal set; }

    /// <summary>Nodes that stayed down because the checksum of their disk did not match.</summary>
    public long NeedRepair { get; internal set; }

    public long ClockChanges { get; internal set; }

    public long Syncs { get; internal set; }

    public long Crashes { get; internal set; }

    public long Partitions { get; internal set; }

    /// <summary>Operations that users submitted.</summary>
    public long Operations { get; internal set; }
}

/// <summary>The result of one simulated run.</summary>
public sealed record SimulationResult
{
    public required string Scenario { get; init; }

    public required long Seed { get; init; }

    public required long Turns { get; init; }

    public required TimeSpan VirtualTime { get; init; }

    /// <summary>A hash of the run's events. The same build, scenario and options give the same hash in every process.</summary>
    public required UInt128 TraceHash { get; init; }

    /// <summary>All events; empty unless <see cref="SimulationOptions.Record"/> was on.</summary>
    public required Seq<TraceEvent> Trace { get; init; }

    public required History History { get; init; }

    public required Seq<Verdict> Verdicts { get; init; }

    public required Violation? Violation { get; init; }

    public required Ending Ending { get; init; }

    public required SimulationCounts Counts { get; init; }

    /// <summary>The last state of every role and observer.</summary>
    public required IWorld World { get; init; }

    /// <summary>The run's random decisions, for a replay; null unless <see cref="SimulationOptions.RecordDecisions"/> was on.</summary>
    public Decisions? Decisions { get; init; }

    /// <summary>When the decisions were taken; null as they are.</summary>
    internal Moments? Moments { get; init; }

    public VerdictKind FindingOf(string property) =>
        Verdicts.FirstOrDefault(verdict => verdict.Property == property)?.Kind ?? throw new KeyNotFoundException(
            $"{Scenario} has no property '{property}'. It has: {string.Join(", ", Verdicts.Select(v => v.Property))}.");

    /// <summary>Whether it ended when it should: it may have broken a claim, but only one that is judged then.</summary>
    internal bool IsWhole { get; init; }

    /// <summary>
    /// The value that this run contributes to a statistical property: 0 or 1 for a frequency, the measured value for a mean. Null if the
    /// run ended before the value was known.
    /// </summary>
    public double? NumberOf(Property.OfRuns claim) => claim switch
    {
        Property.Frequency when FindingOf(claim.Name) == VerdictKind.Reached => 1,
        Property.Frequency when IsWhole => 0,
        Property.Mean mean when IsWhole => mean.Value(World),
        _ => null,
    };

    public override string ToString() =>
        $"{Scenario}, seed {Seed}: {Turns} turns in {VirtualTime.TotalSeconds:0.000} s, trace {TraceHash:x32}"
        + (Violation is null ? "" : $"; {Violation}");
}
