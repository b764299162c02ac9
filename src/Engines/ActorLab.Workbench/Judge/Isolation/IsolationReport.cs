using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A judged file, in the words that the terminal and the page share.</summary>
/// <param name="File">The history.</param>
/// <param name="Result">The verdicts.</param>
/// <param name="Level">The level that was asked for; null for all.</param>
public sealed record IsolationReport(FileHistory File, IsolationResult Result, AskedLevel? Level)
{
    /// <summary>Longer cycles are abridged, except in JSON.</summary>
    public const int MaxShown = 24;

    /// <summary>Null if the question was not decided. Without a level, a history passes if it has no anomaly at all.</summary>
    public bool? Passes => Level is not null ? Level.HoldsIn(Result)
        : Result.Strongest is null ? null
        : Result.Holds[IsolationLevel.StrictSerializable] != false;

    public VerdictKind Verdict => Passes switch { true => VerdictKind.Holds, false => VerdictKind.Violated, null => VerdictKind.Undecided };

    public int Exit => Verdict.ToExitCode();

    public string Headline => Level is null ? $"strongest level: {Result.Strongest ?? WordOf(null)}" : $"{Level}: {WordOf(Passes)}";

    /// <summary>The anomalies that bear on the question.</summary>
    public IEnumerable<Anomaly> Relevant => Result.Anomalies.Where(anomaly => Level?.Stronger.Implies(anomaly.RulesOut) ?? true);

    /// <summary>What a reader of the verdict should know, apart from why it is undecided.</summary>
    public IReadOnlyList<string> Notes =>
        field ??= [.. File.Remarks, .. new[] { Level?.Remark, Gap, InitialHint.Of(File.Txns, Result) }.OfType<string>()];

    public IEnumerable<string> Remarks => Result.Reason is { } reason ? Notes.Prepend(reason) : Notes;

    public string Totals => $"{Counted.Of(File.Txns.Count, "transaction")}: "
        + $"{CountOf(Outcome.Ok):N0} committed, {CountOf(Outcome.Failed):N0} aborted, {CountOf(Outcome.Unknown):N0} unknown"
        + (Result.LeftOut > 0 ? $", of which {Result.LeftOut:N0} left out because no read shows them" : "");

    private string? Gap => Result.Judged > 0 && !File.Txns.PeekAll().Any(one => one.Step.Kind == TxnStepKind.Read)
        ? "No committed transaction read anything, so no anomaly could have shown."
        : null;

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
    public Seq<TxnStep> StepsOf(int txn) => File.Txns[txn] is { Reply: Txn reply }
        ? reply.Steps
        : [.. ((Txn)File.Txns[txn].Command).Steps.Where(step => step.Kind != TxnStepKind.Read)];

    /// <summary>Such as <c>process 2, lines 4 and 7, aborted</c>.</summary>
    public string OriginOf(int txn)
    {
        var operation = File.Txns[txn];
        var end = operation.Outcome switch { Outcome.Failed => ", aborted", Outcome.Unknown => ", outcome unknown", _ => "" };
        if (File.Lines.Count == 0)
        {
            return $"{operation.Client}, operation {operation.Number}{end}";
        }

        var (from, to) = (File.LineAt(operation.InvokedAt), File.LineAt(operation.CompletedAt ?? operation.InvokedAt));
        return $"process {SafeText.Shorten(operation.Client.ToString(), 40)}, "
            + $"{(from == to ? $"line {from}" : $"lines {from} and {to}")}{end}";
    }

    /// <summary>A line for each transaction of an anomaly. Whatever is abridged keeps what the summary and the dependencies shown refer to.</summary>
    public IEnumerable<string> Describe(Anomaly anomaly, bool isAbridged = true)
    {
        var edges = anomaly.Cycles.SelectMany(cycle => isAbridged ? cycle.Take(MaxShown) : cycle).ToList();
        var cited = anomaly.Cited.Concat(edges.SelectMany(CitedBy)).ToLookup(one => one.Transaction);
        var named = edges.SelectMany(edge => new[] { edge.From, edge.To }).ToHashSet();
        var shown = anomaly.Transactions.Where(txn => cited.Contains(txn) || named.Contains(txn)).ToList();
        var rest = anomaly.Transactions.Count - shown.Count;
        return shown.Select(txn => Describe(txn, cited[txn])).Concat(rest > 0 ? [$"and {rest:N0} more"] : []);
    }

    private static IEnumerable<Citation> CitedBy(Dependency edge) => edge is { Earlier: { } earlier, Later: { } later }
        ? new[] { new Citation(edge.From, earlier, []), new Citation(edge.To, later, []), edge.Witness }.OfType<Citation>()
        : [];

    private string Describe(int txn, IEnumerable<Citation> cited)
    {
        var steps = StepsOf(txn);
        var positions = cited.ToLookup(one => one.Step, one => one.Positions, (IEqualityComparer<TxnStep>)ReferenceEqualityComparer.Instance);
        var kept = Enumerable.Range(0, steps.Count).Where(i => i < MaxShown || positions.Contains(steps[i]));
        var texts = Abridge.Keeping(steps.Count, kept, i => steps[i].ToString([.. positions[steps[i]].SelectMany(some => some)]));
        return $"{Anomaly.NameOf(txn)} ({OriginOf(txn)}): {string.Join(", ", texts)}{(steps.Count > MaxShown ? $" ({steps.Count:N0} steps in all)" : "")}";
    }

    private int CountOf(Outcome outcome) => Enumerable.Range(0, File.Txns.Count).Count(txn => File.Txns.OutcomeOf(txn) == outcome);
}
