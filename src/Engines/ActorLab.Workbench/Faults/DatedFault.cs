using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A fault that has happened, or the end of one.</summary>
/// <param name="At">In microseconds, on the host's clock.</param>
/// <param name="Action">What would do the same again.</param>
public sealed record DatedFault(long At, FaultAction Action)
{
    /// <summary>When a later action ended or replaced it; null while it is in force, and for a repair.</summary>
    public long? EndedAt { get; init; }

    /// <summary>What is wrong from then on, in a few words; null if this is a repair.</summary>
    public string? Trouble => Action switch
    {
        _ when FaultSpans.IsRepair(Action) => null,
        FaultAction.Crash or FaultAction.Stop => $"{Node} down",
        FaultAction.Pause => $"{Node} paused",
        FaultAction.Starve => $"{Node} starved",
        FaultAction.Clock => $"{Node}'s clock wrong",
        FaultAction.Cut => "cut",
        FaultAction.Flap => "flapping",
        FaultAction.SetLinks => "rules",
        FaultAction.Messages => "rates",
        _ => FaultWords.Of(Action),
    };

    private NodeId? Node => (Action as IOfNode)?.Node;

    /// <summary>Whether this ends or replaces an earlier fault. An exit ends the faults of its process.</summary>
    public bool Ends(DatedFault earlier) => (earlier.Action, Action) switch
    {
        (FaultAction.Pause or FaultAction.Starve or FaultAction.CrashAtWrite, FaultAction.Crash or FaultAction.Stop)
            or (FaultAction.Pause, FaultAction.Pause) or (FaultAction.CrashAtWrite, FaultAction.CrashAtWrite) => Node == earlier.Node,
        (FaultAction.CrashAtWrite, FaultAction.Restart) => false, // Only a plan's restart disarms it, and records that.
        _ => FaultSpans.Ends(earlier.Action, Action),
    };
}
