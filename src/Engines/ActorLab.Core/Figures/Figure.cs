namespace ActorLab.Core.Figures;

/// <summary>The colour of a part of a figure. The first five have a meaning; the others only tell things apart.</summary>
public enum Ink
{
    Plain,
    Dim,
    Good,
    Bad,
    Warn,
    Blue,
    Orange,
    Purple,
    Teal,
    Pink,
}

/// <summary>A few words in a figure.</summary>
/// <param name="Text">It may have several lines.</param>
/// <param name="Ink">Their colour.</param>
/// <param name="IsDashed">Whether what they stand for is not final, or has not arrived.</param>
public sealed record Box(string Text, Ink Ink = Ink.Plain, bool IsDashed = false)
{
    public static implicit operator Box(string text) => new(text);

    /// <summary>The colour for a number such as a term. Five numbers in a row get different ones.</summary>
    public static Ink InkOf(long number) => Ink.Blue + (int)((ulong)number % 5);
}

/// <summary>One idea at one moment of a run: a <see cref="Grid"/>, a <see cref="Graph"/> or a <see cref="Timeline"/>.</summary>
/// <param name="Title">Two or three words that stay the same throughout a run.</param>
/// <param name="Says">What it shows at this moment, in a sentence or two.</param>
public abstract record Figure(string Title, string Says)
{
    /// <summary>Arrows between the vertices of a graph, or between the spots of a timeline.</summary>
    public Seq<Arrow> Arrows { get; init; }
}

/// <summary>A table. Its first row and its first column are headings.</summary>
public sealed record Grid(string Title, string Says, Seq<Seq<Box>> Rows) : Figure(Title, Says);

/// <summary>Boxes and arrows. The vertices stand in a ring, unless they have places.</summary>
public sealed record Graph(string Title, string Says, Seq<Vertex> Vertices) : Figure(Title, Says);

/// <summary>Events and intervals on lanes, with time running to the right.</summary>
public sealed record Timeline(string Title, string Says, Seq<string> Lanes, Seq<Spot> Spots) : Figure(Title, Says)
{
    /// <summary>The ids of the spots that a line through the lanes passes just before.</summary>
    public Seq<string> Cut { get; init; }
}

/// <summary>An arrow from one id to another. In a timeline it may also end at the name of a lane, which it has not reached yet.</summary>
public sealed record Arrow(string From, string To, Box Label);

/// <summary>A box in a graph.</summary>
public sealed record Vertex(string Id, Box Box)
{
    /// <summary>Counted from the top left. A row may lie between two others.</summary>
    public (int Column, double Row)? Place { get; init; }

    /// <summary>The step that a click on it takes in the playground.</summary>
    public string? Move { get; init; }
}

/// <summary>An event or an interval in a timeline.</summary>
/// <param name="Id">What arrows call it.</param>
/// <param name="Lane">Null for an instant on all lanes, which is drawn as a vertical line.</param>
/// <param name="At">In any unit.</param>
/// <param name="Box">Its label.</param>
public sealed record Spot(string Id, string? Lane, double At, Box Box)
{
    /// <summary>The end of an interval; null for an event.</summary>
    public double? Until { get; init; }

    /// <summary>The ids that are marked as concurrent when the reader chooses this one; null if it cannot be chosen.</summary>
    public Seq<string>? Concurrent { get; init; }
}
