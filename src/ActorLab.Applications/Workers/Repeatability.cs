using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>Compares two runs of one seed.</summary>
internal static class Repeatability
{
    public const string Name = "Repeatability";

    private const int HashLetters = 17;

    /// <returns>Null if they took the same steps; otherwise a sentence with the first that differs.</returns>
    public static string? Difference(SimulationOutcome first, SimulationOutcome second)
    {
        if (first.Record.TraceHash == second.Record.TraceHash)
        {
            return null;
        }

        static IEnumerable<string> Steps(SimulationOutcome run) =>
            (run.Steps is null ? [] : File.ReadLines(run.Steps)).Append($"{new string(' ', HashLetters)}nothing more");
        var (one, other, index) = Steps(first).Zip(Steps(second), Enumerable.Range(0, int.MaxValue))
            .FirstOrDefault(step => step.First != step.Second);
        var where = one is null || first.Steps is null || second.Steps is null ? "Their hashes differ"
            : one[HashLetters..] == other[HashLetters..]
                ? $"They part at step {index + 1:N0}, where {one[HashLetters..]}, with other contents"
            : $"They part at step {index + 1:N0}: in one, {one[HashLetters..]}; in the other, {other[HashLetters..]}";
        return $"Two runs of seed {first.Record.Seed} differ. {where}. Look there for a static field that outlives a run, a file, "
            + "RandomNumberGenerator, or an object's default hash code.";
    }

    /// <summary>A run that does not repeat is undecided, whatever its judges found.</summary>
    public static TestRecord Undecided(TestRecord record, string difference) =>
        record with { Verdict = RunVerdict.Undecided, Sentence = $"{Name}: {difference}", Failure = null, FailedAtSeconds = null };
}
