using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>A safety property of a task.</summary>
/// <param name="Name">By which the task's judge breaks it.</param>
/// <param name="Claim">One sentence.</param>
/// <param name="Covers">What must have happened for it to be tested.</param>
public sealed record Rule(string Name, string Claim, Coverage Covers);

/// <summary>The events that test the tasks' rules, as far as the contracts of a solution's state show them.</summary>
internal static class RuleEvidence
{
    public static Coverage Answer { get; } = AnswerWith("answer", _ => true);

    public static Coverage Delivery { get; } = Change<IInbox>("delivery", (was, now) => now.Delivered.Count > was.Delivered.Count);

    public static Coverage Elected { get; } = Change<IElectionState>("election", (was, now) => now.IsLeader && !was.IsLeader);

    public static Coverage NewTerm { get; } = Change<IElectionState>("new term", (was, now) => now.Term != was.Term);

    public static Coverage AnswerWith(string noun, Func<object?, bool> isReply) => Coverage.Turns(noun, turn => turn.Effects.Any(
        effect => effect is Effect.Report { Event: HistoryEvent.Completed { Outcome: Outcome.Ok } end } && isReply(end.Reply)));

    public static Coverage Change<TState>(string noun, Func<TState, TState, bool> isOne) =>
        Coverage.Turns(noun, turn => turn is { Before: TState before, After: TState after } && isOne(before, after));
}
