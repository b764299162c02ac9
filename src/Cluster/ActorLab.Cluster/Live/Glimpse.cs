namespace ActorLab.Cluster;

/// <summary>One item of <c>GET /live</c>: a scenario on a node now, and what it did since the last look. Its size is bounded.</summary>
/// <param name="Label">See <see cref="ScenarioPlan.Label"/>.</param>
/// <param name="Caption">What the node is, in a word or two.</param>
/// <param name="Leads">The term in which it believes that it leads.</param>
/// <param name="Trouble">Why one of its roles halted or crashed.</param>
/// <param name="Gap">Why its feed ended.</param>
/// <param name="Rows">Its state; null if it is the same as at the last look.</param>
/// <param name="Activity">What it did.</param>
public sealed record Glimpse(
    string Label, string Caption, long? Leads, string? Trouble, string? Gap, IReadOnlyList<GlimpseRow>? Rows, RecentActivity Activity)
{
    /// <summary>What its roles are collecting.</summary>
    public IReadOnlyList<LiveTally> Tallies { get; init; } = [];

    public bool IsTraitor { get; init; }

    /// <summary>The cards of its actors, as the page reads them.</summary>
    public System.Text.Json.Nodes.JsonNode? Actors { get; init; }
}

/// <inheritdoc cref="StateRow"/>
public sealed record GlimpseRow(string Name, IReadOnlyList<StateCell> Cells, long? First, string? Note, bool ShouldAgree);

/// <summary>What a scenario did on a node between two looks: exact counts, and samples.</summary>
public sealed record RecentActivity(
    long Sent, IReadOnlyList<SeenMessage> Messages, IReadOnlyList<Highlight> Highlights, OperationCounts Counts, IReadOnlyList<SeenOperation> Operations)
{
    public static RecentActivity None { get; } = new(0, [], [], default, []);
}

/// <summary>A message to another node, and how many milliseconds before the look it left.</summary>
public sealed record SeenMessage(string To, string Name, bool IsLost, long Age)
{
    /// <summary>A traitor sent it in the place of the truth.</summary>
    public bool IsLie { get; init; }

    /// <summary>Null for a program, which has no roles.</summary>
    public string? FromRole { get; init; }

    /// <inheritdoc cref="FromRole"/>
    public string? ToRole { get; init; }
}

/// <summary>An operation that ended, and how many milliseconds before the look it did.</summary>
public sealed record SeenOperation(string Command, Outcome Outcome, string Answer, double Millis, long Age);

/// <summary>How operations ended. The times are the sum and the maximum over those that were answered.</summary>
public readonly record struct OperationCounts(long Answered, long Refused, long Unknown, double Millis, double MaxMillis)
{
    public static OperationCounts Of(Outcome outcome, double millis) => outcome switch
    {
        Outcome.Ok => new(1, 0, 0, millis, millis),
        Outcome.Failed => new(0, 1, 0, 0, 0),
        _ => new(0, 0, 1, 0, 0),
    };

    public OperationCounts Plus(OperationCounts other) => new(
        Answered + other.Answered, Refused + other.Refused, Unknown + other.Unknown, Millis + other.Millis, Math.Max(MaxMillis, other.MaxMillis));
}
