using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>
/// Judges what did not happen in a run, for every kind of node. The other judges find nothing wrong with an operation that had no answer,
/// or with a fault that did nothing.
/// </summary>
public static class Silence
{
    public const string MostAnswered = "Most Are Answered";
    public const string FaultsStrike = "Faults Strike";

    /// <summary>A fault can still cost a few answers after every node has served again, such as those of a shard that moves.</summary>
    private const int MinUnansweredBetweenFaults = 10;

    public static readonly RunFinding NoFault = new(
        FaultsStrike, Basis.Nodes, VerdictKind.Undecided,
        "No fault struck, or none had an effect, so none was tested: choose a longer time, more nodes or other faults.");

    /// <summary>A refusal is an answer, and an operation that the end of the run cut off may still have got one.</summary>
    public static bool IsUnanswered(HistoryOperation operation) =>
        operation is { Outcome: Outcome.Unknown, Reply: null, Reason: not RunClients.Abandoned };

    /// <summary>The reasons why a whole run shows too little; usually none.</summary>
    public static IEnumerable<RunFinding> Judge(RunResult result, bool needsFault)
    {
        var unanswered = result.Calm.Where(IsUnanswered).ToList();
        var hadFaults = CalmOperations.Disturbances(result.Faults).Any();

        // The calm part of a storm may be short, and does not outweigh a run that mostly succeeded.
        var succeeded = result.Requests.Operations.Count(one => one.Outcome == Outcome.Ok && one.InvokedAt < result.HealedAt);
        if (succeeded < result.Unanswered && JudgeAnswers(result.Calm.Count, unanswered.Count, hadFaults) is { } finding)
        {
            yield return finding with { Sentence = $"{finding.Sentence} {unanswered[^1].Reason}".TrimEnd() };
        }

        if (needsFault && !result.Faults.Any(fault => fault.DidBite))
        {
            yield return NoFault;
        }
    }

    /// <param name="calm">How many <see cref="CalmOperations"/> there were, in one run or in many.</param>
    /// <param name="unanswered">How many of those had no answer.</param>
    /// <param name="hadFaults">Whether faults were in force at other times.</param>
    /// <returns>Null if enough were answered.</returns>
    public static RunFinding? JudgeAnswers(long calm, long unanswered, bool hadFaults)
    {
        if (!AreTooMany(calm, unanswered, hadFaults))
        {
            return null;
        }

        return new RunFinding(
            MostAnswered, Basis.Nodes, VerdictKind.Undecided,
            $"While no fault was in force, {unanswered:N0} of {Counted.Of(calm, "operation")} had no answer, so too little was checked.");
    }

    /// <summary>The rule of <see cref="JudgeAnswers"/>.</summary>
    public static bool AreTooMany(long calm, long unanswered, bool hadFaults) =>
        2 * unanswered > calm && (!hadFaults || unanswered >= MinUnansweredBetweenFaults);

    /// <summary>For each node that had stopped answering when the history ended, the first request of its silence.</summary>
    public static List<HistoryOperation> Onsets(History history)
    {
        var onsets = new List<HistoryOperation>();
        foreach (var asked in history.Operations.GroupBy(one => one.Client.Node))
        {
            var lastAnswer = asked.Where(one => one.Outcome == Outcome.Ok || one.Reply is not null).Max(one => one.CompletedAt) ?? -1;
            onsets.AddRange(asked.Where(one => one.InvokedAt >= lastAnswer && IsUnanswered(one)).Take(1));
        }

        return [.. onsets.OrderBy(one => one.InvokedAt)];
    }

    /// <summary>Who fell silent and when, as a sentence; empty if nobody did.</summary>
    public static string Tell(IReadOnlyList<HistoryOperation> onsets)
    {
        const int maxNamed = 5;
        var named = onsets.Take(maxNamed)
            .Select((one, place) => $"{one.Client.Node} {(place == 0 ? "fell silent " : "")}at {one.InvokedAt / 1e6:0.0} s");
        var more = onsets.Count > maxNamed ? $", and {onsets.Count - maxNamed} more after that" : "";
        return onsets.Count == 0 ? "" : $"{string.Join(", ", named)}{more}.";
    }
}
