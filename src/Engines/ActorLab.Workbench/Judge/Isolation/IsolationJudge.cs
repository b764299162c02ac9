using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Judges the runs of a transactional algorithm for one level.</summary>
public sealed class IsolationJudge(HistoryGuarantee.Isolated guarantee, TimeSpan? timeLimit = null)
    : HistoryJudge(Mutant.Isolation, $"The transactions satisfy {guarantee.Level}.")
{
    /// <summary>The checker has no clock, so time is the number of completions so far. That preserves which transactions overlap.</summary>
    private static readonly Observer<History> Transactions = new("client history", History.Empty, (history, happening) =>
        happening.Effects.OfType<Effect.Report>().Aggregate(history, (before, report) => before.After(
            (2 * before.Operations.Count(one => one.CompletedAt is not null)) + (report.Event is HistoryEvent.Completed ? 1 : 0),
            happening.Where, report.Event)));

    private readonly IsolationOptions _options = new() { Level = guarantee.Level, Initial = guarantee.Initial.Find, TimeLimit = timeLimit ?? TimePerRun };

    /// <summary>Makes the history part of every world, and the level an invariant if the workload has something to judge.</summary>
    public Scenario Watch(Scenario scenario)
    {
        scenario = scenario with { Observers = scenario.Observers.Add(Transactions) };
        if (!scenario.Workload.IsEmpty && scenario.Workload.All(IsLeftOut))
        {
            return scenario;
        }

        var invariant = new Property.Always(Property.Name, Property.Claim, world =>
        {
            var result = IsolationChecker.Check(TransactionsIn(world), _options);
            return result.Judged == 0 || (result.Holds[guarantee.Level] ?? throw new InvalidOperationException(result.Reason));
        })
        {
            Covers = new("committed write", world => TransactionsIn(world).Operations.Count(IsCommittedWrite)),
            Assumes = [Premise.DurableDisks],
            Explain = world => BreachIn(TransactionsIn(world)),
        };
        return scenario with { Properties = scenario.Properties.Add(invariant) };
    }

    public override HistoryJudgement Judge(History history) => Judge(history, isPartial: false);

    public override HistoryJudgement JudgePartial(History history) => Judge(history, isPartial: true);

    public override HistoryWatch Follow(TimeSpan timePerSearch) => new(new IsolationJudge(guarantee, timePerSearch).Property, _ => null)
    {
        Covers = operation => guarantee.TxnOf is not { } txnOf || txnOf(operation) is not null,
    };

    public override Examined Examine(History history, CancellationToken stopped = default) =>
        Examine(history, usual => usual with { TimeLimit = TimePerReport, Cancellation = stopped }, TimeForFirst);

    /// <param name="history">Of a run.</param>
    /// <param name="adjust">Changes how the checker works.</param>
    /// <param name="timeForFirst">For finding the first violation among several.</param>
    public Examined Examine(History history, Func<IsolationOptions, IsolationOptions> adjust, TimeSpan timeForFirst)
    {
        var (options, level) = (adjust(_options), guarantee.Level);
        var all = history.Operations.Select(one => (Txn: TxnOf(one), Given: one)).ToList();
        var places = Enumerable.Range(0, all.Count).Where(i => all[i].Txn is not null).ToList();
        var (transactions, judged) =
            (new History([.. places.Select(i => all[i].Txn!)]), new History([.. all.Select(one => one.Txn ?? one.Given)]));
        var words = $"{JudgeChoice.Isolation} --level {level}"
            + (guarantee.Initial.IsEmpty
                ? "" : $" --initial {string.Join(',', guarantee.Initial.Select(pair => $"{pair.Key}={pair.Value}"))}");
        var (result, doubt) = Check(history, transactions, options, isPartial: false);
        var verdict = new HistoryVerdict(
            JudgeChoice.Isolation, VerdictKind.Undecided, doubt ?? result!.Reason ?? "", result?.Judged ?? 0);
        if (doubt is not null || result!.Holds[level] != false)
        {
            var holds = verdict with
            {
                Kind = VerdictKind.Holds,
                Sentence = $"{Counted.Of(verdict.Judged, "committed transaction")} satisfy {level}.",
            };
            return new Examined(doubt is null && result!.Judged > 0 ? holds : verdict, judged, words, ReportPart.Empty);
        }

        var whole = result;
        (result, _) = Earliest(transactions, result, options with { TimeLimit = timeForFirst }, timeForFirst);
        var anomaly = result.Anomalies.First(one => level.Implies(one.RulesOut));
        var proof = anomaly.Transactions.OrderBy(txn => transactions.Operations[txn].CompletedAt ?? long.MinValue)
            .TakeLast(IsolationReport.MaxShown).ToList();
        var last = transactions.Operations[proof[^1]];
        verdict = verdict with
        {
            Kind = VerdictKind.Violated,
            Sentence = $"Transaction {last.Number} of {last.Client} ({Anomaly.NameOf(proof[^1])}) shows {anomaly.Name}"
                + $"{(anomaly.CommonName is { } name ? $" ({name})" : "")}, which {level} forbids. {Explanation(anomaly)}",
            At = last.CompletedAt ?? last.InvokedAt,
            Proof = [.. proof.Select(txn => places[txn])],
            Cases =
            [
                .. whole.Anomalies.Where(one => level.Implies(one.RulesOut))
                    .Select(one => new PlainCase(one.Name, new Edn.Atom(Explanation(one)), 0)),
            ],
        };
        return new Examined(
            verdict, judged, words, IsolationPage.Cycles(new IsolationReport(new FileHistory(transactions, []), result, null), anomaly));
    }

    private static bool IsCommittedWrite(HistoryOperation operation) =>
        operation is { Outcome: Outcome.Ok, Command: Txn txn } && txn.Steps.Any(step => step.Kind != TxnStepKind.Read);

    private bool IsLeftOut(PlannedOperation planned) => planned is (var client, Invoke invoke)
        && TxnOf(new HistoryOperation(client, invoke.Operation, invoke.Command, 0, null, Outcome.Unknown, null)) is null;

    private History TransactionsIn(IWorld world) => Translate(world.Observed(Transactions));

    private string BreachIn(History transactions)
    {
        var anomaly = IsolationChecker.Check(transactions, _options).Anomalies.First(one => guarantee.Level.Implies(one.RulesOut));
        return $"the answers show an anomaly: {anomaly.CommonName ?? anomaly.Name}. {NamesIn(anomaly, transactions)}. "
            + Explanation(anomaly);
    }

    private HistoryJudgement Judge(History history, bool isPartial)
    {
        var transactions = Translate(history);
        return Check(history, transactions, _options, isPartial) switch
        {
            (_, { } doubt) => new HistoryJudgement(null, doubt),
            ({ Judged: > 0 } result, _) => result.Holds[guarantee.Level] == true
                ? new HistoryJudgement(null) { Judged = transactions.Operations.Count(one => one.Outcome == Outcome.Ok) }
                : new HistoryJudgement(EarliestFault(transactions, result)),
            _ => new HistoryJudgement(null) { Judged = 0 },
        };
    }

    /// <summary>The checker's result, and why it does not settle the level, if it had transactions to judge.</summary>
    private (IsolationResult? Result, string? Doubt) Check(History history, History transactions, IsolationOptions options, bool isPartial)
    {
        try
        {
            var result = IsolationChecker.Check(transactions, options);
            return (result, result.Holds[guarantee.Level] switch
            {
                _ when result.Judged == 0 => null,
                null => result.Reason,
                false when result.Anomalies.Any(anomaly => anomaly.Name == Anomaly.GarbageRead) =>
                    isPartial ? "A transaction read a value whose write is not in the recording, which may be incomplete."
                    : MayHaveWritten(transactions) < MayHaveWritten(history)
                        ? "A transaction read a value whose write may be among the operations that the checker leaves out."
                        : null,
                _ => null,
            });
        }
        catch (UnjudgeableHistory error)
        {
            return (null, $"No dependencies can be inferred. {error.Message}");
        }

        static int MayHaveWritten(History history) => history.Operations.Count(one => one.Outcome != Outcome.Failed);
    }

    /// <summary>Null for an operation that the guarantee leaves out.</summary>
    private HistoryOperation? TxnOf(HistoryOperation operation) => guarantee.TxnOf is not { } txnOf ? operation
        : txnOf(operation) is { } txn ? operation with { Command = txn, Reply = txn }
        : null;

    private History Translate(History history) =>
        guarantee.TxnOf is null ? history : new History([.. history.Operations.Select(TxnOf).OfType<HistoryOperation>()]);

    /// <summary>Bisects for the completion that gives the violation away, so that shrinking and pictures can end there.</summary>
    private (IsolationResult Result, long At) Earliest(History history, IsolationResult result, IsolationOptions options, TimeSpan budget)
    {
        var times = history.Operations.Select(one => one.CompletedAt).OfType<long>().Order().ToList();
        var (low, high, watch) = (0, times.Count - 1, Stopwatch.StartNew());
        while (low < high && watch.Elapsed < budget)
        {
            var middle = (low + high) / 2;
            var prefix = IsolationChecker.Check(Until(history, times[middle]), options);
            (low, high, result) = prefix.Holds[guarantee.Level] == false ? (low, middle, prefix) : (middle + 1, high, result);
        }

        return (result, times[high]);
    }

    private HistoryFault EarliestFault(History history, IsolationResult whole)
    {
        var (result, at) = Earliest(history, whole, _options, TimeSpan.MaxValue);
        var anomaly = result.Anomalies.First(one => guarantee.Level.Implies(one.RulesOut));
        return new HistoryFault($"{IsolationReport.TitleOf(anomaly)}. {Explanation(anomaly)} {NamesIn(anomaly, history)}.", at);
    }

    private static string NamesIn(Anomaly anomaly, History history) => string.Join(", ", IsolationReport.Abridged(
        anomaly.Transactions,
        txn => $"{Anomaly.NameOf(txn)} is operation {history.Operations[txn].Number} of {history.Operations[txn].Client}"));

    private static string Explanation(Anomaly anomaly) => string.Join(' ', anomaly.Cycles
        .Select((cycle, i) => $"{IsolationReport.CaseOf(anomaly, i)} {string.Join("; ", IsolationReport.StepsOf(cycle))}.".TrimStart())
        .Prepend(anomaly.Summary));

    /// <summary>Forgets the later completions. A transaction of unknown outcome matters only if its writes were read.</summary>
    private static History Until(History history, long time) =>
        new([.. history.Operations.Select(one => one.CompletedAt > time ? one with { CompletedAt = null, Outcome = Outcome.Unknown } : one)]);
}
