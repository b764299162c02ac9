namespace ActorLab.Core;

/// <summary>What an invariant is judged on. One about answers or battles is true of a run without any, and that is no evidence.</summary>
/// <param name="Noun">One of them, such as <c>battle</c>.</param>
/// <param name="Count">How many there have been; null to count the successful answers to users.</param>
public sealed record Coverage(string Noun, Func<IWorld, long>? Count = null)
{
    public static Coverage Answers { get; } = new("answer");

    /// <summary>What was not judged so far, as a sentence; null if nothing was left out.</summary>
    public Func<IWorld, string?> LeftOut { get; init; } = _ => null;
}
