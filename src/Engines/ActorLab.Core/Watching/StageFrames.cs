namespace ActorLab.Core;

/// <summary>How a scenario's actors are arranged.</summary>
/// <param name="Layout">The name of a <see cref="Figures.StageLayout"/>.</param>
/// <param name="Roles">In the order of their columns or rows.</param>
/// <param name="Groups">What is outlined at this moment.</param>
public sealed record StageFrame(string Layout, string[] Roles, GroupFrame[] Groups)
{
    /// <summary>Null if there are none.</summary>
    public ArrowFrame[]? Arrows { get; init; }

    /// <summary>Null unless the scenario shows them. Empty at a moment of which they are not known.</summary>
    public OutcomeFrame[]? Outcomes { get; init; }

    /// <inheritdoc cref="Figures.Illustration.NumberName"/>
    public string? NumberName { get; init; }
}

/// <summary>A value that some run of the scenario decides.</summary>
public sealed record OutcomeFrame(string Value, OutcomeStanding Standing);

/// <summary>What is known of an outcome at one moment.</summary>
public enum OutcomeStanding
{
    Decided,
    Possible,

    /// <summary>The checker reaches it, but perhaps only with a message that this run has lost.</summary>
    NotRuledOut,
    RuledOut,
}

/// <summary>An arrow that stays, between nodes or addresses.</summary>
public sealed record ArrowFrame(string From, string To, string Label, string Ink);

/// <summary>An outline around some actors, by their addresses.</summary>
public sealed record GroupFrame(string Label, string Ink, string[] Members);

/// <summary>One actor's <see cref="Figures.ActorCard"/>, with what it is collecting.</summary>
public sealed record ActorFrame(
    string Role, string? Status, string Ink, bool IsTraitor, FieldFrame[] Fields, string? Row, LiveTally? Tally)
{
    /// <summary>The name of an <see cref="Figures.ActorShape"/> in lower case; null for the usual one of its role.</summary>
    public string? Shape { get; init; }

    public FaceFrame? Face { get; init; }

    /// <summary>Null if its card does not say so.</summary>
    public bool? IsLeader { get; init; }

    public QueueFrame? Queue { get; init; }
}

/// <summary>The first items of a queue, and how many it has in all.</summary>
public sealed record QueueFrame(FieldFrame[] Items, int Length);

/// <summary>The value in an actor's shape.</summary>
public sealed record FaceFrame(string Text, string Ink, bool IsHollow);

/// <summary>A line of a card. A clause has an empty name.</summary>
public sealed record FieldFrame(string Name, string Text, string Ink)
{
    /// <summary>Whether the actor would show the same after a crash. Null if it is empty, or no crash is on offer.</summary>
    public bool? SurvivesCrash { get; init; }
}
