namespace ActorLab.Applications;

/// <summary>How much a line is needed to understand a failure.</summary>
internal enum ClueRank
{
    /// <summary>A fault, or the moment of no return. It is never left out.</summary>
    Decisive,
    Cause,
    Context,
    Background,
}

/// <summary>A line that the opening of a failure may have.</summary>
/// <param name="Rank">Decides whether there is room for it.</param>
/// <param name="Row">The line.</param>
/// <param name="Turn">The first item of the turn that it tells; null for any other line.</param>
internal sealed record Clue(ClueRank Rank, StoryRow Row, TraceItem? Turn = null)
{
    /// <summary>The later turns that its line counts as repetitions.</summary>
    public IReadOnlyList<TraceItem> Repetitions { get; init; } = [];

    /// <summary>Whether another line counts this turn already, and says all that this one says.</summary>
    public bool IsFoldedInto(Clue other) =>
        other.Repetitions.Contains(Turn) && other.Row.Text.StartsWith(Row.Text, StringComparison.Ordinal);
}

/// <summary>A place where the user's actors do something other than they do without faults.</summary>
/// <param name="Owner">The class of the actor, or the method.</param>
/// <param name="Kind">Decides which is told first. A lost field ranks with the events.</param>
/// <param name="Headline">One sentence, at the time when it happens.</param>
/// <param name="FindClues">Gives the lines that lead to it. Only a few divergences are told.</param>
internal sealed record Divergence(string Owner, EffectKind Kind, StoryRow Headline, Func<IEnumerable<Clue>> FindClues)
{
    /// <summary>The request that has had too many effects, or too few; null for a lost field.</summary>
    public OriginItems? Origin { get; init; }
}
