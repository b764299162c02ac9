using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>
/// Regions that disagree on an entity's shard may pass its messages to each other for ever. Then no second instance starts for the
/// <see cref="SingleInstanceJudge"/> to name.
/// </summary>
internal static class CirclingMessages
{
    private const string Hint = "The run had no fault. If a sharded entity is silent, check that ShardId returns the same shard in every "
        + "process (string.GetHashCode does not). Otherwise its messages can circle between the nodes.";

    /// <summary>Adds a hint if a key or a node has fallen silent without a fault. It changes no verdict.</summary>
    /// <param name="result">A run that has ended.</param>
    /// <param name="hasEntities">Whether any sharded entity has started in it.</param>
    public static RunResult Suspect(RunResult result, bool hasEntities) => hasEntities && result.Faults.IsEmpty
        ? result with { Findings = [.. result.Findings.Select(WithHint)] }
        : result;

    private static RunFinding WithHint(RunFinding finding) =>
        finding is { Name: AppJudges.EveryKey or Recovery.Name, Verdict: RunVerdict.Broken }
            ? finding with { Sentence = $"{finding.Sentence} {Hint}" }
            : finding;
}
