using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Workbench;

/// <summary>A fault that has happened, or the end of one.</summary>
/// <param name="At">In microseconds, on the host's clock.</param>
/// <param name="Action">What would do the same again.</param>
internal sealed record DatedFault(long At, FaultAction Action)
{
    /// <summary>When a later action ended or replaced it; null while it is in force, and for a repair.</summary>
    public long? EndedAt { get; init; }

    /// <summary>What is wrong from then on, in a few words; null if this is a repair.</summary>
    public string? Trouble => Action switch
    {
        FaultAction.Restart or FaultAction.Resume or FaultAction.Heal or FaultAction.Starve { Share: 1 } => null,
        FaultAction.Clock { Offset.Ticks: 0, DriftPerSecond.Ticks: 0 } => null,
        FaultAction.SetLinks { Rules.IsEmpty: true } or FaultAction.Messages { Rules.IsEmpty: true } => null,
        FaultAction.Crash or FaultAction.Stop => $"{Node} down",
        FaultAction.Pause => $"{Node} paused",
        FaultAction.Starve => $"{Node} starved",
        FaultAction.Clock => $"{Node}'s clock wrong",
        FaultAction.Cut => "cut",
        FaultAction.Flap => "flapping",
        FaultAction.SetLinks => "rules",
        FaultAction.Messages => "rates",
        _ => FaultsInForce.HealsJournal(Action) ? null : FaultWords.Of(Action),
    };

    public bool IsOfCuts => Action is FaultAction.Cut or FaultAction.Flap or FaultAction.Heal;

    private NodeId? Node => (Action as IOfNode)?.Node;

    /// <summary>Whether this ends or replaces an earlier fault.</summary>
    public bool Ends(DatedFault earlier) => Node == earlier.Node && (Action, earlier.Action) switch
    {
        (FaultAction.Crash or FaultAction.Stop, FaultAction.Pause or FaultAction.Starve or FaultAction.CrashAtWrite) => true,
        (FaultAction.Restart, FaultAction.Crash or FaultAction.Stop) => true,
        (FaultAction.Resume, FaultAction.Pause) => true,
        (FaultAction.Disarm, FaultAction.CrashAtWrite) => true,
        (FaultAction.Plugin now, FaultAction.Plugin before) => now.Trouble == before.Trouble,
        _ => (IsOfCuts && earlier.IsOfCuts) || Action.GetType() == earlier.Action.GetType(),
    };
}
