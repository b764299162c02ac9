using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Facts about the system under test that a judge needs but cannot learn from the history.</summary>
public sealed record PlainOptions
{
    /// <summary>
    /// Whether these count as violations: a stale read of a set or counter, a duplicated or reordered queue element, an unanswered echo. If
    /// null, they are judged as Jepsen and Maelstrom do: see docs/reference/judge-sets-and-queues.md.
    /// </summary>
    public bool? Strict { get; init; }

    /// <summary>The expected sum of a bank's accounts; null to use the sum that most reads show.</summary>
    public long? Total { get; init; }

    /// <summary>Whether a bank's accounts may be overdrawn.</summary>
    public bool AllowsNegative { get; init; }

    /// <summary>False if the times give only the order of events, so that latencies mean nothing.</summary>
    public bool HasTimes { get; init; } = true;

    /// <summary>The only kinds of violation that count, by the judge's names for them; null for the usual ones.</summary>
    public string[]? Only { get; init; }

    /// <summary>Whether the last read of a set decides what is lost even if there are final reads, as in Jepsen.</summary>
    public bool LastReadDecides { get; init; }

    /// <summary>Whether a write that is unseen only because the final reads failed breaks the history, as it does in Maelstrom.</summary>
    public bool UnconfirmedBreaks { get; init; }

    /// <summary>Whether to fill <see cref="HistoryVerdict.Cases"/>.</summary>
    public bool KeepsCases { get; init; }
}

/// <summary>The judges of Jepsen's and Maelstrom's simple workloads.</summary>
public static class PlainJudges
{
    public static IReadOnlyList<PlainJudge> All { get; } =
    [
        new SetJudge(), new CounterJudge(), new BankJudge(), new UniqueIdsJudge(), new QueueJudge(), new LogJudge(), new EchoJudge(),
        new ConvergenceJudge(), new SessionsJudge(),
    ];

    /// <summary>Returns the judge with this name, as in <c>lab judge NAME</c>.</summary>
    /// <exception cref="ArgumentException">No judge has that name.</exception>
    public static PlainJudge Named(string name) => All.FirstOrDefault(judge => judge.Name == name)
        ?? throw new ArgumentException(
            $"There is no checker \"{SafeText.Shorten(name, 60)}\". Known: {string.Join(", ", All.Select(one => one.Name))}.");
}

/// <summary>
/// Judges a history of <see cref="PlainCall"/>s without a search: a few passes over each key's operations, and a sort by time. An operation
/// that
/// failed had no effect. One of unknown outcome may take effect at any time after its invocation, or never.
/// </summary>
public abstract class PlainJudge
{
    private protected PlainJudge(string name, string claim, params string[] functions) =>
        (Name, Claim, Functions) = (name, claim, functions);

    /// <summary>The judge's name, as in <c>lab judge NAME</c>.</summary>
    public string Name { get; }

    /// <summary>What it checks, as a sentence.</summary>
    public string Claim { get; }

    /// <summary>The functions that it looks at; all if there are none.</summary>
    public string[] Functions { get; }

    /// <summary>Whether values that are all pairs mean [key value].</summary>
    public virtual bool MayBeKeyed => true;

    /// <summary>
    /// Judges each key on its own. Operations with other functions, or other commands, are left out, and a remark says so.
    /// </summary>
    /// <param name="history">Its times are microseconds. Two operations that share a moment overlap.</param>
    /// <param name="options">Null for the defaults.</param>
    /// <exception cref="UnjudgeableHistory">A value does not have the shape that its function needs.</exception>
    public HistoryVerdict Explain(History history, PlainOptions? options = null)
    {
        var findings = new PlainFindings(options ?? new PlainOptions());
        var whole = new List<PlainOperation>(history.Operations.Count);
        var (keys, leftOut) = (new Dictionary<string, List<PlainOperation>>(), new Dictionary<string, int>());
        foreach (var (place, operation) in history.Operations.Index())
        {
            if (operation.Command is not PlainCall call || !(Functions.Length == 0 || Functions.Contains(call.F)))
            {
                var name = (operation.Command as PlainCall)?.F ?? operation.Command.GetType().Name;
                leftOut[name] = leftOut.GetValueOrDefault(name) + 1;
                continue;
            }

            var one = new PlainOperation(place, operation);
            if (one.IsOk && !(operation.CompletedAt >= operation.InvokedAt))
            {
                throw one.Malformed("it is answered before it is invoked");
            }

            (call.Key is null ? whole : keys.GetValueOrDefault(call.Key) ?? (keys[call.Key] = [])).Add(one);
        }

        foreach (var (key, operations) in keys.Select(pair => ((string?)pair.Key, pair.Value)).Prepend((null, whole)))
        {
            if (operations.Count > 0)
            {
                findings.Begin(key);
                Judge(InOrder(operations), findings);
            }
        }

        var verdict = findings.VerdictOf(Name, Conclude(findings));
        return leftOut.Count == 0 ? verdict : verdict with { Remarks = verdict.Remarks.Add(LeftOut(leftOut)) };
    }

    /// <summary>Judges the operations of one key, which come in the order of their invocations.</summary>
    private protected abstract void Judge(List<PlainOperation> operations, PlainFindings findings);

    /// <summary>Ends the work on all keys, and says what holds, or what is missing if no answer could be judged.</summary>
    private protected abstract (string Holds, string Lacks) Conclude(PlainFindings findings);

    private static List<PlainOperation> InOrder(List<PlainOperation> operations)
    {
        for (var i = 1; i < operations.Count; i++)
        {
            if (operations[i].Start < operations[i - 1].Start)
            {
                return [.. operations.OrderBy(one => one.Start)];
            }
        }

        return operations;
    }

    private string LeftOut(Dictionary<string, int> functions) =>
        $"Left out: {Counted.Of(functions.Values.Sum(), "operation")} that the checker {Name} does not know "
        + $"({SafeText.Shorten(string.Join(", ", functions.Keys.Take(8)), 100)}). The verdict assumes that they change nothing.";
}
