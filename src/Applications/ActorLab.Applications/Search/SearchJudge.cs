using ActorLab.Checking;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>
/// Applies the rules of <see cref="Silence"/> to all seeds of a search together. One seed may well be without a fault, or have too few
/// operations to tell.
/// </summary>
internal static class SearchJudge
{
    /// <returns>Why runs that all held are undecided together; null if they are not.</returns>
    public static string? Of(IReadOnlyList<TestRecord> records, bool needsFault, bool needsClaims = true)
    {
        if (records.Count == 0 || records.Any(record => record.Verdict != VerdictKind.Holds))
        {
            return null;
        }

        var hadFaults = records.Any(record => record.WasStruck());
        var calm = records.Sum(record => (long)record.Operations.Calm);
        var unanswered = records.Sum(record => (long)record.Operations.CalmUnanswered);
        var hadEffect = records.Any(record => record.Faults.Any(fault => fault.DidBite));
        var finding = needsFault && !hadEffect ? Silence.NoFault : Silence.JudgeAnswers(calm, unanswered, hadFaults);
        var scope = records.Count > 1 ? $", over {records.Count:N0} runs" : "";
        return finding is not null ? $"{finding.Name}{scope}: {finding.Sentence}"
            : needsClaims ? UnreachedClaims.In(records.SelectMany(record => record.Judges))
            : null;
    }
}
