using System.Diagnostics;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Decides which isolation levels allow a history of transactions (Adya 1999; Kingsbury and Alvaro 2020). A level holds if some order of
/// versions explains the history without an anomaly that the level forbids.
/// </summary>
/// <remarks>
/// What the reads leave open is searched for. A SAT solver would need a variable for each pair of writes, and would not return a cycle.
/// </remarks>
public sealed class IsolationChecker
{
    private readonly Dictionary<IsolationLevel, bool?> _holds = IsolationLevel.All.ToDictionary(level => level, _ => (bool?)null);
    private readonly List<Anomaly> _anomalies = [];
    private readonly IsolationOptions _options;
    private readonly Evidence _evidence;

    private IsolationChecker(TxnHistory history, IsolationOptions options) =>
        (_options, _evidence) = (options, new Evidence(history, options));

    /// <param name="history">Every command is a <see cref="Txn"/>, and so is the reply of every operation that succeeded.</param>
    /// <param name="options">Null for the defaults.</param>
    /// <exception cref="UnjudgeableHistory">
    /// An operation is not a transaction, a value is written to a key twice, or a key is used both as a list and as a register.
    /// </exception>
    public static IsolationResult Check(History history, IsolationOptions? options = null) => Check(TxnHistory.Of(history), options);

    public static IsolationResult Check(TxnHistory history, IsolationOptions? options)
    {
        var watch = Stopwatch.StartNew();
        var checker = new IsolationChecker(history, options ?? new IsolationOptions());
        var (judged, leftOut) = (checker._evidence.Judged, checker._evidence.LeftOut);
        if (judged == 0)
        {
            const string Reason = "No transaction is known to have committed a step, so there is nothing to check.";
            return new IsolationResult(checker._holds, [], Reason, watch.Elapsed) { LeftOut = leftOut };
        }

        checker.Infer();
        var reason = checker.Search();
        var witnesses = new Witnesses(history, checker._options);
        var anomalies = IsolationLevel.All.SelectMany(level => checker._anomalies.Where(anomaly => anomaly.RulesOut == level)).Select(witnesses.AddTo);
        var unordered = checker.ReopenUnordered();
        var missing = string.Join(" and ", unordered.Select(level => level.Order == TxnOrder.Session ? "processes" : "real-time order").Distinct());
        reason ??= unordered.IsEmpty ? null : $"Without {missing}, these cannot be confirmed: {string.Join(", ", unordered)}.";
        return new IsolationResult(checker._holds, [.. anomalies], reason, watch.Elapsed) { Untimed = unordered, Judged = judged, LeftOut = leftOut };
    }

    /// <summary>A level whose order the history lacks can be ruled out by a weaker one, but only a stronger one can confirm it.</summary>
    private Seq<IsolationLevel> ReopenUnordered()
    {
        var confirmed = IsolationLevel.All.Where(level => _holds[level] == true && HasOrder(level.Order)).ToList();
        var levels = IsolationLevel.All.Where(level => _holds[level] == true && !confirmed.Exists(stronger => stronger.Implies(level))).ToSeq();
        foreach (var level in levels)
        {
            _holds[level] = null;
        }

        return levels;
    }

    private bool HasOrder(TxnOrder order) => order switch
    {
        TxnOrder.RealTime => _options.HasRealTime,
        TxnOrder.Session => _options.HasSessions,
        _ => true,
    };

    /// <summary>Elle 0.2.2 looks for a read of a transaction's own later write in lists, but not in registers.</summary>
    private static bool IsCheckedByElle(Anomaly anomaly) => anomaly.Name switch
    {
        Anomaly.GarbageRead => false,
        KeyVersions.FutureRead => anomaly.Cited.Any(cited => cited.Step.Kind == TxnStepKind.Append),
        _ => true,
    };

    private void Infer()
    {
        _evidence.Anomalies.FindAll(anomaly => !_options.OnlyInfers || IsCheckedByElle(anomaly)).ForEach(Report);

        // The strictest graph contains all others, so one pass clears a correct history.
        var strictest = new Condensation(new DependencyGraph(_evidence, IsolationLevel.StrictSerializable, TxnOrder.RealTime));
        if (strictest.HasCycle)
        {
            foreach (var order in Enum.GetValues<TxnOrder>())
            {
                foreach (var shapes in CycleShape.All.GroupBy(shape => shape.RulesOut))
                {
                    // Session and real-time variants are reported only if they rule out more.
                    if ((order == TxnOrder.None || _holds[shapes.Key.With(order)] != false)
                        && (!_options.SkipsOtherLevels || _options.Level!.Implies(shapes.Key.With(order))))
                    {
                        FindCycles(shapes.Key, shapes, order, strictest);
                    }
                }
            }
        }

        foreach (var level in Open().Where(level => _options.OnlyInfers || !_evidence.NeedsSearch(level)))
        {
            Settle(level, holds: true);
        }
    }

    private void FindCycles(IsolationLevel level, IEnumerable<CycleShape> shapes, TxnOrder order, Condensation within)
    {
        var graph = new DependencyGraph(_evidence, level, order, within);
        var condensation = new Condensation(graph);
        if (!condensation.HasCycle)
        {
            return;
        }

        var finder = new CycleFinder(graph, condensation);
        var cycles = shapes.Select(finder.Shortest).Where(cycle => !cycle.IsEmpty).ToList();
        if (cycles.Count == 0 && _holds[level.With(order)] != false)
        {
            cycles.Add(finder.Shortest(level));
        }

        foreach (var cycle in cycles)
        {
            Report(CycleShape.Of(cycle).ToAnomaly(order, "No order of the transactions satisfies all of these dependencies:", [cycle]));
        }
    }

    /// <summary>
    /// The open levels take turns, because one verdict settles others and it is not known which comes cheapest. Turns are measured in
    /// steps, so the result is the same on every machine unless time runs out.
    /// </summary>
    /// <returns>Why some level is still open; null if none is.</returns>
    private string? Search()
    {
        var watch = Stopwatch.StartNew();
        var searches = new Dictionary<IsolationLevel, VersionSearch>();
        var refuted = new List<IsolationLevel>();
        var turn = 1_000_000 + (200L * _evidence.Transactions);
        string? reason = null;
        while (reason is null && Open().Any())
        {
            foreach (var level in Open())
            {
                var search = searches.GetValueOrDefault(level) ?? (searches[level] = new VersionSearch(_evidence, Known(level)));
                if (search.Run(turn, () => Interruption() is not null) is { } holds)
                {
                    Settle(holds ? level : Known(level), holds);
                    refuted.AddRange(holds ? [] : [level]);
                }
            }

            reason = _options.Level is { } wanted && _holds[wanted] is not null ? $"The search ended once {wanted} was decided."
                : Open().All(level => searches[level].IsOutOfMemory) ? "The search for a version order reached its memory limit."
                : Interruption();
        }

        _anomalies.AddRange(refuted.Where(level => refuted.Count(level.Implies) == 1).Select(level => searches[level].Explain()));
        return Open().Any() ? reason : null;

        string? Interruption() => _options.Cancellation.IsCancellationRequested ? "The search for a version order was interrupted."
            : watch.Elapsed >= _options.TimeLimit ? "The search for a version order reached its time limit."
            : null;
    }

    /// <summary>The level without the orders that the history lacks, so that no anomaly is blamed on them.</summary>
    private IsolationLevel Known(IsolationLevel level) => HasOrder(level.Order) ? level
        : IsolationLevel.All.Last(weaker => level.Implies(weaker) && weaker.Order < level.Order && HasOrder(weaker.Order));

    /// <summary>Real time leaves the fewest orders to try, so its levels come first.</summary>
    private IEnumerable<IsolationLevel> Open() => IsolationLevel.All.Reverse().OrderByDescending(level => level.Order)
        .Where(level => _holds[level] is null && (!_options.SkipsOtherLevels || level == _options.Level));

    private void Report(Anomaly anomaly)
    {
        _anomalies.Add(anomaly);
        Settle(anomaly.RulesOut, holds: false);
    }

    private void Settle(IsolationLevel level, bool holds)
    {
        foreach (var other in IsolationLevel.All.Where(other => holds ? level.Implies(other) : other.Implies(level)))
        {
            _holds[other] = holds;
        }
    }
}
