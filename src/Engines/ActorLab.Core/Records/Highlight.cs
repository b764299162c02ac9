namespace ActorLab.Core;

/// <summary>The kinds of moments that diagrams mark.</summary>
public enum HighlightKind
{
    /// <summary>A role became a leader, a coordinator or the holder of a lock.</summary>
    Election,

    /// <summary>A value was decided, chosen, committed or learned.</summary>
    Decision,

    /// <summary>A process recorded its state. Diagrams draw the cut as a line through all such highlights with the same text.</summary>
    Cut,
}

/// <summary>A key moment of a run, which diagrams mark.</summary>
/// <param name="Kind">What kind of moment.</param>
/// <param name="Text">A short label that omits the address, such as <c>leads term 3</c>.</param>
public sealed record Highlight(HighlightKind Kind, string Text)
{
    public static Highlight Election(string text) => new(HighlightKind.Election, text);

    public static Highlight Decision(string text) => new(HighlightKind.Decision, text);

    public static Highlight Cut(string text) => new(HighlightKind.Cut, text);
}
