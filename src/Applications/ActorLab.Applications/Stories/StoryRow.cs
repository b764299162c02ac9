using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>One line of an application's story.</summary>
/// <param name="At">Microseconds from the start of the storm.</param>
/// <param name="Text">A clause.</param>
internal sealed record StoryRow(long At, string Text)
{
    /// <summary>The lines of the user's code that it names.</summary>
    public IReadOnlyList<SourceLine> Sources { get; init; } = [];

    /// <summary>Whether something went wrong here: a message or an event got stuck, or an actor threw.</summary>
    public bool IsMishap { get; init; }

    /// <summary>Whether it is the moment of no return.</summary>
    public bool IsMarked { get; init; }

    /// <summary>Null for a line about the cluster, a server or the set-up.</summary>
    public StageAction? Action { get; init; }

    public string Time => $"{At / 1e6:0.00} s";

    /// <summary>Such as <c> (Sql.cs:12, from Stock.cs:30)</c>; empty for no lines.</summary>
    public static string TextOf(IReadOnlyList<SourceLine> sources) => sources.Count == 0 ? "" : $" ({string.Join(", from ", sources)})";

    public string ToLine() => $"{Time,9}  {Text}{(IsMarked ? "  <- no return" : "")}";
}

/// <summary>What the stage shows of a line of the trace, on the card of its node.</summary>
/// <param name="Node">Where it happened.</param>
/// <param name="Actor">An actor, a method, or a client.</param>
/// <param name="Text">What that did.</param>
/// <param name="Sending">Of a message that arrives: its sender and its type.</param>
/// <param name="IsEnd">Whether the actor stops here.</param>
internal sealed record StageAction(string Node, string Actor, string Text, StageAction? Sending = null, bool IsEnd = false);
