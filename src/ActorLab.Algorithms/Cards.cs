using ActorLab.Core.Figures;

namespace ActorLab.Algorithms;

/// <summary>Values on the cards of actors.</summary>
internal static class Cards
{
    public static Box OrNothing(object? value) => $"{value}" is { Length: > 0 } text ? text : new Box("–", Ink.Dim);

    public static Box List<T>(IEnumerable<T> items) => OrNothing(string.Join(", ", items));

    /// <summary>A face for a value, with the same ink on every actor. A value that names a colour gets the nearest ink.</summary>
    /// <param name="value">Null for an empty shape.</param>
    /// <param name="isFinal">Otherwise the shape is only outlined.</param>
    public static Box FaceOf(object? value, bool isFinal = true) =>
        $"{value}" is { Length: > 0 } text ? new Box(text, InkOf(text), IsDashed: !isFinal) : new Box("");

    /// <summary>A card with the first three facts, which the stage would show without a card.</summary>
    public static ActorCard OfFacts(IEnumerable<string?> facts) =>
        new([.. facts.OfType<string>().Take(3).Select(fact => ("", new Box(fact)))]);

    public static Ink InkOf(string value) => value switch
    {
        "blue" or "0" => Ink.Blue,
        "orange" or "1" => Ink.Orange,
        "purple" => Ink.Purple,
        "green" => Ink.Teal,
        "red" or "pink" => Ink.Pink,
        _ => Box.InkOf(value.Sum(letter => letter)),
    };
}
