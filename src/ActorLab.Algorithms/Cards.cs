using ActorLab.Core.Figures;

namespace ActorLab.Algorithms;

/// <summary>Values on the cards of actors.</summary>
internal static class Cards
{
    public static Box OrNothing(object? value) => $"{value}" is { Length: > 0 } text ? text : new Box("–", Ink.Dim);

    public static Box List<T>(IEnumerable<T> items) => OrNothing(string.Join(", ", items));
}
