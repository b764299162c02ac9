using ActorLab.Core;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>The moments of a run: somebody decides.</summary>
internal static class CommitHighlights
{
    public static Highlight? Of(Happening turn) => turn switch
    {
        { Before: CoordinatorState before, After: CoordinatorState after } when before.Open != after.Open =>
            before.Open.Keys.Where(one => !after.Open.ContainsKey(one))
                .Select(one => (TransactionId?)one).FirstOrDefault() is { } decided
                ? Mark(decided, after.Disk.Committed.ContainsKey(decided) ? Decision.Commit : Decision.Abort)
                : null,
        { After: CoordinatorState, Received: CommitMessage.DecisionRequest asked }
            when turn.Effects.Any(effect => effect is Effect.Send { Message: CommitMessage.Decide { Decision: Decision.Abort } }) =>
            Highlight.Decision($"presumes Abort of {asked.Transaction}"),
        { Before: ParticipantState before, After: ParticipantState after } when before.Log.Decided != after.Log.Decided =>
            after.Log.Decided.Where(one => !before.Log.Decided.ContainsKey(one.Key))
                .Select(one => Mark(one.Key, one.Value)).FirstOrDefault(),
        _ => null,
    };

    private static Highlight Mark(TransactionId transaction, Decision decision) =>
        Highlight.Decision($"{(decision == Decision.Commit ? "commits" : "aborts")} {transaction}");
}
