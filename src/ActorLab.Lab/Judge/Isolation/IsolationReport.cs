using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A judged file, in the words that the terminal and the page share.</summary>
/// <param name="File">The history.</param>
/// <param name="Result">The verdicts.</param>
/// <param name="Level">The level that was asked for; null for all.</param>
internal sealed record IsolationReport(FileHistory File, IsolationResult Result, IsolationLevel? Level)
{
    /// <summary>Longer cycles are abridged, except in JSON.</summary>
    public const int MaxShown = 24;

    /// <summary>Null if the question was not decided. Without a level, a history passes if it has no anomaly at all.</summary>
    public bool? Passes => Level is not null ? Result.Holds[Level]
        : Result.Strongest is null ? null
        : Result.Holds[IsolationLevel.StrictSerializable] != false;

    public int Exit => Passes switch { true => ExitCode.Success, false => ExitCode.Failed, null => JudgeCommand.Undecided };

    public string Headline => Level is null ? $"strongest level: {Result.Strongest ?? WordOf(null)}" : $"{Level}: {WordOf(Passes)}";

    /// <summary>The anomalies that bear on the question.</summary>
    public IEnumerable<Anomaly> Relevant => Result.Anomalies.Where(anomaly => Level?.Implies(anomaly.RulesOut) ?? true);

    public IEnumerable<string> Remarks => Result.Reason is { } reason ? File.Remarks.Prepend(reason) : File.Remarks;

    public string Totals => $"{Counted.Of(File.History.Operations.Count, "transaction")}: "
        + $"{CountOf(Outcome.Ok):N0} committed, {CountOf(Outcome.Failed):N0} aborted, {CountOf(Outcome.Unknown):N0} unknown";

    public static string WordOf(bool? holds) => holds switch { true => "holds", false => "ruled out", null => "not decided" };

    public static string TitleOf(Anomaly anomaly) =>
        $"{anomaly.Name}{(anomaly.CommonName is { } name ? $" ({name})" : "")} rules out {anomaly.RulesOut}";

    /// <summary>What introduces a cycle of an anomaly that has two; otherwise null.</summary>
    public static string? CaseOf(Anomaly anomaly, int cycle) => anomaly.Cycles.Count < 2 ? null : cycle == 0 ? "In one order:" : "In the other:";

    public static IEnumerable<string> StepsOf(Seq<Dependency> cycle) => Abridged(cycle, edge => $"{edge} [{edge.Label}]");

    public static IEnumerable<string> Abridged<T>(Seq<T> items, Func<T, string> describe) =>
        items.Take(MaxShown).Select(describe).Concat(items.Count > MaxShown ? [$"and {items.Count - MaxShown:N0} more"] : []);

    /// <summary>The names of the anomalies that rule out a level.</summary>
    public string Against(IsolationLevel level) =>
        string.Join(", ", Result.Anomalies.Where(anomaly => level.Implies(anomaly.RulesOut)).Select(anomaly => anomaly.Name));

    /// <summary>The steps of a transaction. Its reads have results only if it is known to have committed.</summary>
    public Seq<TxnStep> StepsOf(int txn) => File.History.Operations[txn] is { Reply: Txn reply }
        ? reply.Steps
        : [.. ((Txn)File.History.Operations[txn].Command).Steps.Where(step => step.Kind != TxnStepKind.Read)];

    /// <summary>Such as <c>process 2, lines 4 and 7, aborted</c>.</summary>
    public string OriginOf(int txn)
    {
        var operation = File.History.Operations[txn];
        var (from, to) = (File.Lines[(int)operation.InvokedAt], File.Lines[(int)(operation.CompletedAt ?? operation.InvokedAt)]);
        return $"process {SafeText.Shorten(operation.Client.ToString(), 40)}, {(from == to ? $"line {from}" : $"lines {from} and {to}")}"
            + operation.Outcome switch { Outcome.Failed => ", aborted", Outcome.Unknown => ", outcome unknown", _ => "" };
    }

    public string Describe(int txn) => $"{Anomaly.NameOf(txn)} ({OriginOf(txn)}): {string.Join(", ", Abridged(StepsOf(txn), step => step.ToString()))}";

    private int CountOf(Outcome outcome) => File.History.Operations.Count(operation => operation.Outcome == outcome);
}
