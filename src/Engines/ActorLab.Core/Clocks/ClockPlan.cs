namespace ActorLab.Core;

/// <summary>The offset and drift of one node's clock. Times are in microseconds.</summary>
/// <param name="Node">The clock's node.</param>
/// <param name="Offset">How far ahead it was at <paramref name="Since"/>; negative if it was behind.</param>
/// <param name="Drift">What it gains each second, which is the same as parts per million.</param>
/// <param name="Since">The true time at which the offset applied, since the Unix epoch.</param>
public sealed record ClockSkew(NodeId Node, long Offset, long Drift, long Since)
{
    public long OffsetAt(long now) => Offset + (long)(((Int128)now - Since) * Drift / 1_000_000);
}

/// <summary>The clocks of a running lab: how wrong they are, and what the roles are told about them.</summary>
public sealed record ClockPlan
{
    /// <summary>In parts per million: a clock runs between half and one and a half times as fast as it should.</summary>
    public const long MaxDrift = 500_000;

    /// <summary>The largest skew or bound that users may set.</summary>
    public static readonly TimeSpan MaxOffset = TimeSpan.FromHours(1);

    public static readonly ClockPlan None = new();

    /// <summary>The offset and drift of each inaccurate clock, at most one entry per node.</summary>
    public Seq<ClockSkew> Skews { get; init; }

    /// <summary>The maximum clock error that roles assume; null to use the nodes' setting.</summary>
    public TimeSpan? Bound { get; init; }

    /// <summary>The scenario whose <see cref="ITimeSource"/> corrects the clock of all other scenarios; null for none.</summary>
    public string? Source { get; init; }

    public ClockSkew SkewOf(NodeId node) => Skews.FirstOrDefault(skew => skew.Node == node) ?? new ClockSkew(node, 0, 0, 0);

    /// <summary>Returns the plan with this skew in place of any earlier one for the same node.</summary>
    public ClockPlan With(ClockSkew skew) => this with
    {
        Skews = [.. Skews.Where(other => other.Node != skew.Node).Append(skew).Where(one => one is not { Offset: 0, Drift: 0 })],
    };
}

/// <summary>The state of a role that knows the time better than its node's clock does.</summary>
public interface ITimeSource
{
    /// <summary>Where true time lies when the node's clock shows <paramref name="local"/>; null if the role cannot tell yet.</summary>
    ClockInterval? IntervalAt(long local);
}
