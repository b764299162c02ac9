namespace ActorLab.Core;

/// <summary>
/// The events that a safety property is about, such as answers. A run without any satisfies the property trivially, so it does not count as
/// evidence.
/// </summary>
/// <param name="Noun">The name of one such event, such as <c>battle</c>.</param>
/// <param name="Count">Counts the events so far; null to count successful answers to users.</param>
public sealed record Coverage(string Noun, Func<IWorld, long>? Count = null)
{
    public static Coverage Answers { get; } = new("answer");

    /// <summary>Returns a sentence that says what has not been judged so far, or null if nothing was left out.</summary>
    public Func<IWorld, string?> LeftOut { get; init; } = _ => null;
}
