namespace ActorLab.Core;

/// <summary>
/// What must have happened for a property to be tested, such as an answer. A run without any such event satisfies the property trivially,
/// so every host reports the property as not checked.
/// </summary>
/// <param name="Noun">The name of one such event, such as <c>battle</c>.</param>
/// <param name="Count">
/// Counts the events that a world shows; null to count successful answers to users. One world with an event is enough, so the count may
/// fall again.
/// </param>
public sealed record Coverage(string Noun, Func<IWorld, long>? Count = null)
{
    public static Coverage Answers { get; } = new("answer");

    /// <summary>For a temporal property: a world in which the formula would be false if nothing more happened.</summary>
    public static Coverage Waiting { get; } = When("wait for progress", _ => false);

    /// <summary>Returns a sentence that says what has not been judged so far, or null if nothing was left out.</summary>
    public Func<IWorld, string?> LeftOut { get; init; } = _ => null;

    /// <summary>Whether it tells only that an event has happened, and not how many.</summary>
    internal bool IsCondition { get; private init; }

    /// <summary>Whether it names a situation that a setting may well lack, so that a user's test does not insist on it.</summary>
    public bool IsOptional { get; private init; }

    /// <summary>Counts the events of one turn. It applies where <see cref="Count"/> is null.</summary>
    private Func<Happening, int> CountOfTurn { get; init; } = CountAnswers;

    /// <summary>The property is tested once a world meets this condition.</summary>
    public static Coverage When(string noun, Func<IWorld, bool> condition) =>
        new(noun, world => condition(world) ? 1 : 0) { IsCondition = true, IsOptional = true };

    /// <summary>The property is tested by each turn of this kind. Unlike an observer, this adds no states to a check.</summary>
    public static Coverage Turns(string noun, Func<Happening, bool> isOne) =>
        new(noun) { CountOfTurn = turn => isOne(turn) ? 1 : 0, IsOptional = true };

    public long CountIn(IWorld world) => Count is null ? 0 : OrZero(Count, world);

    public int CountIn(Happening turn) => Count is null ? OrZero(CountOfTurn, turn) : 0;

    private static int CountAnswers(Happening turn) =>
        turn.Effects.Count(effect => effect is Effect.Report { Event: HistoryEvent.Completed { Outcome: Outcome.Ok } });

    /// <summary>A count that is written for the end of a run may throw while the run has nothing yet.</summary>
    private static TCount OrZero<T, TCount>(Func<T, TCount> count, T subject)
        where TCount : struct
    {
        try
        {
            return count(subject);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return default;
        }
    }
}
