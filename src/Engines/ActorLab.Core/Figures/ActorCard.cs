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

    /// <summary>A ring, for a stage that shows the algorithm's idea without a figure beside it.</summary>
    Ring,
}

/// <summary>What kind of actor the stage draws.</summary>
public enum ActorShape
{
    /// <summary>A person for the role <c>client</c>, and otherwise a disc.</summary>
    Automatic,

    /// <summary>One of several peers, such as a server or an acceptor.</summary>
    Disc,

    /// <summary>An actor that drives the others, such as a proposer or a coordinator.</summary>
    Square,

    /// <summary>An actor that only keeps data.</summary>
    Cylinder,

    /// <summary>A user of the system.</summary>
    Person,
}

/// <summary>What the stage shows of an actor.</summary>
/// <param name="Fields">The two or three that matter. At most four are shown, and with a <see cref="Face"/> only on request.</param>
public sealed record ActorCard(params Seq<(string Name, Box Value)> Fields)
{
    public ActorShape Shape { get; init; }

    /// <summary>
    /// The one value that is written in its shape, such as a term or a vote. Its ink fills the shape. If it is dashed, because the value
    /// is not final, the ink only outlines the shape. Messages and captions that name the value get the same ink.
    /// </summary>
    public Box? Face { get; init; }

    /// <summary>Whether it wears a crown.</summary>
    public bool IsLeader { get; init; }

    /// <summary>
    /// A word beside its role, whose ink fills a shape without a <see cref="Face"/>. If null, <see cref="LiveForm.Caption"/> gives it.
    /// </summary>
    public Box? Status { get; init; }

    /// <summary>
    /// The name of one of its <see cref="LiveForm.Rows"/> to draw on the card, such as a log. Rows whose cells have a
    /// <see cref="StateCell.Place"/> become one tree, with each actor at its tip.
    /// </summary>
    public string? Row { get; init; }

    /// <summary>What waits at this actor, the next one first, such as requests or messages that it holds back.</summary>
    public Seq<Box>? Queue { get; init; }
}

/// <summary>Actors of one role that the stage draws a line around, such as a majority.</summary>
public sealed record ActorGroup(Box Label, string Role, Set<NodeId> Nodes);
