using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>
/// Regions that disagree on an entity's shard may pass its messages to each other for ever. Then no second instance starts for the
/// <see cref="SingleInstanceJudge"/> to name. This is only for real processes: simulated nodes share their string hashes.
/// </summary>
internal static class CirclingMessages
{
    private const string Hint = "No fault struck. If a sharded entity has this key, check that ShardId gives the same in every process "
        + "(string.GetHashCode does not), or else its messages circle between the nodes.";

    /// <summary>Adds a hint if a key has fallen silent without a fault. It changes no verdict.</summary>
    /// <param name="result">A run that has ended.</param>
    /// <param name="hasEntities">Whether any sharded entity has started in it.</param>
    public static RunResult Suspect(RunResult result, bool hasEntities) => hasEntities && result.Faults.IsEmpty
        ? result with { Findings = [.. result.Findings.Select(WithHint)] }
        : result;

    private static RunFinding WithHint(RunFinding finding) => finding is { Name: AppJudges.EveryKey, Verdict: RunVerdict.Broken }
        ? finding with { Sentence = $"{finding.Sentence} {Hint}" }
        : finding;
}
