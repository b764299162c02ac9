using ActorLab.Checking;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>Compares two runs of one seed.</summary>
internal static class Repeatability
{
    public const string UsualCauses =
        "Look there for a thread's id, a stack trace, a finalizer, a weak reference, native code, or a static field of .NET itself.";

    private const int HashLetters = 17;

    /// <returns>Null if they took the same steps; otherwise a sentence with the first that differs.</returns>
    public static string? Difference(RunOutcome first, RunOutcome second)
    {
        if (first.Record.TraceHash == second.Record.TraceHash)
        {
            return null;
        }

        static IEnumerable<string> Steps(RunOutcome run) =>
            (run.Steps is null ? [] : File.ReadLines(run.Steps)).Append($"{new string(' ', HashLetters)}nothing more");
        var (one, other, index) = Steps(first).Zip(Steps(second), Enumerable.Range(0, int.MaxValue))
            .FirstOrDefault(step => step.First != step.Second);
        var where = one is null || first.Steps is null || second.Steps is null ? "Their hashes differ"
            : one[HashLetters..] == other[HashLetters..]
                ? $"They part at step {index + 1:N0}, where {one[HashLetters..]}, with other contents"
            : $"They part at step {index + 1:N0}: in one, {one[HashLetters..]}; in the other, {other[HashLetters..]}";
        var cause = one?[HashLetters..].StartsWith(SimulatedDatabase.HostName, StringComparison.Ordinal) == true && one.EndsWith('"')
            ? "PostgreSQL's statistics, log positions, start time and paths do not repeat, nor do some extensions: leave them out there."
            : UsualCauses;
        return $"Two runs of seed {first.Record.Seed} differ. {where}. {cause}";
    }

    /// <summary>A run that does not repeat is undecided, whatever its judges found.</summary>
    public static TestRecord Undecided(TestRecord record, string difference) => record with
    {
        Verdict = VerdictKind.Undecided,
        Sentence = $"Repeatability: {difference}",
        Failure = null,
        FailedAtSeconds = null,
        Simulation = record.Simulation is { } simulation ? simulation with { DidNotRepeat = true } : null,
    };

    /// <summary>The record of a failure that has not been confirmed, and so does not count.</summary>
    public static TestRecord Unconfirmed(TestRecord failure) =>
        Undecided(failure, "") with { Sentence = $"It failed ({failure.Sentence}), but was not confirmed in another process." };
}
