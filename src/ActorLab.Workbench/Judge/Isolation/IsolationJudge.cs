using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Judges the runs of a transactional algorithm for one level.</summary>
internal sealed class IsolationJudge(HistoryGuarantee.Isolated guarantee, TimeSpan? timeLimit = null)
    : HistoryJudge(Mutant.Isolation, $"The transactions satisfy {guarantee.Level}.")
{
    /// <summary>The checker has no clock, so time is the number of completions so far. That preserves which transactions overlap.</summary>
    private static readonly Observer<History> Transactions = new("client history", History.Empty, (history, happening) =>
        happening.Effects.OfType<Effect.Report>().Aggregate(history, (before, report) => before.After(
            (2 * before.Operations.Count(one => one.CompletedAt is not null)) + (report.Event is HistoryEvent.Completed ? 1 : 0),
            happening.Where, report.Event)));

    private readonly IsolationOptions _options = new() { Level = guarantee.Level, Initial = guarantee.Initial.Find, TimeLimit = timeLimit ?? TimePerRun };

    /// <summary>Makes the history part of every world, and the level an invariant.</summary>
    public Scenario Watch(Scenario scenario) => scenario with
    {
        Observers = scenario.Observers.Add(Transactions),
        Properties = scenario.Properties.Add(new Property.Always(Property.Name, Property.Claim, world =>
        {
            var result = IsolationChecker.Check(Translate(world.Observed(Transactions)), _options);
            return result.Judged == 0 || (result.Holds[guarantee.Level] ?? throw new InvalidOperationException(result.Reason));
        })),
    };

    public override HistoryJudgement Judge(History history) => Judge(history, isPartial: false);

    public override HistoryJudgement JudgePartial(History history) => Judge(history, isPartial: true);

    public override HistoryWatch Follow(TimeSpan timePerSearch) => new(new IsolationJudge(guarantee, timePerSearch).Property, _ => null)
    {
        Covers = operation => guarantee.TxnOf is not { } txnOf || txnOf(operation) is not null,
    };

    private HistoryJudgement Judge(History history, bool isPartial)
    {
        try
        {
            var mayHaveWritten = history.Operations.Count(one => one.Outcome != Outcome.Failed);
            history = Translate(history);
            var leavesOut = history.Operations.Count(one => one.Outcome != Outcome.Failed) < mayHaveWritten;
            var result = IsolationChecker.Check(history, _options);
            return result.Holds[guarantee.Level] switch
            {
                _ when result.Judged == 0 => new HistoryJudgement(null) { Judged = 0 },
                true => new HistoryJudgement(null) { Judged = history.Operations.Count(one => one.Outcome == Outcome.Ok) },
                null => new HistoryJudgement(null, result.Reason),
                _ when isPartial && result.Anomalies.Any(anomaly => anomaly.Name == Anomaly.GarbageRead) =>
                    new HistoryJudgement(null, "A transaction read a value whose write is not in the recording, which may be incomplete."),
                _ when leavesOut && result.Anomalies.Any(anomaly => anomaly.Name == Anomaly.GarbageRead) =>
                    new HistoryJudgement(null, "A transaction read a value whose write may be among the operations that the judge leaves out."),
                _ => new HistoryJudgement(EarliestFault(history, result)),
            };
        }
        catch (UnjudgeableHistory error)
        {
            return new HistoryJudgement(null, $"No dependencies can be inferred. {error.Message}");
        }
    }

    private History Translate(History history) => guarantee.TxnOf is not { } txnOf ? history : new History([
        .. history.Operations.Select(one => txnOf(one) is { } txn ? one with { Command = txn, Reply = txn } : null).OfType<HistoryOperation>()]);

    /// <summary>Bisects for the completion that gives the violation away, so that shrinking and pictures can end there.</summary>
    private HistoryFault EarliestFault(History history, IsolationResult result)
    {
        var times = history.Operations.Select(one => one.CompletedAt).OfType<long>().Order().ToList();
        var (low, high) = (0, times.Count - 1);
        while (low < high)
        {
            var middle = (low + high) / 2;
            var prefix = IsolationChecker.Check(Until(history, times[middle]), _options);
            (low, high, result) = prefix.Holds[guarantee.Level] == false ? (low, middle, prefix) : (middle + 1, high, result);
        }

        var anomaly = result.Anomalies.First(one => guarantee.Level.Implies(one.RulesOut));
        var cycles = anomaly.Cycles.Select((cycle, i) => $"{IsolationReport.CaseOf(anomaly, i)} {string.Join("; ", IsolationReport.StepsOf(cycle))}.".TrimStart());
        var names = IsolationReport.Abridged(
            anomaly.Transactions, txn => $"{Anomaly.NameOf(txn)} is operation {history.Operations[txn].Number} of {history.Operations[txn].Client}");
        return new HistoryFault(string.Join(' ', [$"{IsolationReport.TitleOf(anomaly)}.", anomaly.Summary, .. cycles, $"{string.Join(", ", names)}."]), times[high]);
    }

    /// <summary>Forgets the later completions. A transaction of unknown outcome matters only if its writes were read.</summary>
    private static History Until(History history, long time) =>
        new([.. history.Operations.Select(one => one.CompletedAt > time ? one with { CompletedAt = null, Outcome = Outcome.Unknown } : one)]);
}
