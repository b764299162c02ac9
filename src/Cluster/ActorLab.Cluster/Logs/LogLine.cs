namespace ActorLab.Cluster;

/// <summary>One line of a node's log.</summary>
/// <param name="At">Microseconds since the Unix epoch by the node's own clock, which may be wrong.</param>
/// <param name="Node">Where it was written.</param>
/// <param name="Source">A scenario and a role, such as <c>raft/server</c>, or <c>node</c> for the process itself.</param>
/// <param name="Level"><c>debug</c>, <c>info</c>, <c>warn</c> or <c>error</c>.</param>
/// <param name="Text">What happened.</param>
/// <param name="Request">See <see cref="RequestNotes"/>.</param>
/// <param name="Clock">Of the role's turn; null for a line of the process.</param>
public sealed record LogLine(long At, string Node, string Source, string Level, string Text, string? Request = null, LogClock? Clock = null);

/// <summary>The vector clock of the turn that wrote a line.</summary>
/// <param name="Start">The start of a scenario within which it counts.</param>
/// <param name="Role">The writer's own place in <paramref name="Ticks"/>.</param>
/// <param name="Ticks">How many turns of each role the writer knew of.</param>
public sealed record LogClock(string Start, int Role, IReadOnlyList<long> Ticks)
{
    /// <summary>Whether this turn is the other one or happened before it.</summary>
    public bool IsKnownTo(LogClock other) => Start == other.Start && Ticks[Role] <= other.Ticks.ElementAtOrDefault(Role);
}

/// <summary>Lines of a log, oldest first, and the position after the last of them.</summary>
public sealed record LogPage(IReadOnlyList<LogLine> Lines, long Next)
{
    /// <summary>Whether lines before these were deleted before the reader got to them.</summary>
    public bool HasGap { get; init; }
}
