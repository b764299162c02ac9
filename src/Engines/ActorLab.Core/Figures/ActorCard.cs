namespace ActorLab.Core.Figures;

/// <summary>How the stage arranges a scenario's actors.</summary>
public enum StageLayout
{
    /// <summary>A ring if every node has one actor, and otherwise columns.</summary>
    Automatic,

    /// <summary>A column for each role, and a row for each node.</summary>
    Columns,

    /// <summary>A row for each role, with its actors side by side.</summary>
    Rows,
}

/// <summary>What the stage shows of an actor.</summary>
/// <param name="Fields">The two or three that matter. At most four are shown.</param>
public sealed record ActorCard(params Seq<(string Name, Box Value)> Fields)
{
    /// <summary>A word beside its name, whose ink also colours the card. If null, <see cref="LiveForm.Caption"/> gives the word.</summary>
    public Box? Status { get; init; }

    /// <summary>The name of one of its <see cref="LiveForm.Rows"/> to draw on the card, such as a log.</summary>
    public string? Row { get; init; }
}

/// <summary>Actors of one role that the stage draws a line around, such as a majority.</summary>
public sealed record ActorGroup(Box Label, string Role, Set<NodeId> Nodes);
