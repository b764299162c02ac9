using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Everything that follows from a history without a search: anomalies of single reads, dependencies, and the writes whose order is open.
/// </summary>
/// <remarks>
/// Nodes are the transactions, followed by hubs. A hub stands for an edge from everything that reaches it to everything it reaches,
/// which keeps the graph linear where real time or unordered writes would make it quadratic.
/// </remarks>
internal sealed class Evidence
{
    private readonly HistoryOperation[] _operations;
    private readonly bool[] _isCommitted;
    private readonly bool _hasRealTime;
    private readonly bool _hasSessions;
    private readonly bool _hasRegisters;

    /// <exception cref="UnjudgeableHistory">See <see cref="IsolationChecker.Check"/>.</exception>
    public Evidence(History history, IsolationOptions options)
    {
        _operations = history.Operations.Span.ToArray();
        _isCommitted = Array.ConvertAll(_operations, operation => operation.Outcome == Outcome.Ok);
        Nodes = _operations.Length;
        Edges = new List<Dependency>(Nodes * 4);
        var keys = AccessesByKey().ConvertAll(accesses => KeyVersions.Of(this, accesses, options));

        // Reads of any key can show that a transaction of unknown outcome committed, so all come before the first edge.
        keys.ForEach(key => key.CheckReads());
        keys.ForEach(key => key.AddDependencies());

        _hasRegisters = keys.Exists(key => key is RegisterVersions { IsWritten: true });
        ByCompletion = [.. Enumerable.Range(0, Transactions).Where(IsCommitted)];
        Array.Sort(Array.ConvertAll(ByCompletion, txn => _operations[txn].CompletedAt ?? long.MaxValue), ByCompletion);
        (_hasRealTime, _hasSessions) = (options.HasRealTime, options.HasSessions);
    }

    public int Transactions => _operations.Length;

    public int Nodes { get; private set; }

    /// <summary>How many transactions are known to have committed and did something.</summary>
    public int Judged => _operations.Count(operation => operation is { Outcome: Outcome.Ok, Reply: Txn { Steps.IsEmpty: false } });

    public int LeftOut => Enumerable.Range(0, Transactions).Count(txn => !IsCommitted(txn) && !IsAborted(txn));

    /// <summary>The dependencies through data.</summary>
    public List<Dependency> Edges { get; }

    public List<Anomaly> Anomalies { get; } = [];

    /// <summary>For each key that has any, the runs of versions whose order no read shows.</summary>
    public List<VersionRun[]> Unordered { get; } = [];

    /// <summary>The committed transactions.</summary>
    public int[] ByCompletion { get; }

    /// <summary>One of unknown outcome counts only if it was observed: leaving the others out can never add an anomaly.</summary>
    public bool IsCommitted(int txn) => _isCommitted[txn];

    public bool IsAborted(int txn) => _operations[txn].Outcome == Outcome.Failed;

    public void Observe(int txn) => _isCommitted[txn] = !IsAborted(txn);

    /// <summary>
    /// Whether an acyclic graph leaves a level open. Any topological order serves as the version order, unless unordered versions have
    /// readers, as only those of registers do, or their writers must not overlap, as under snapshot isolation.
    /// </summary>
    public bool NeedsSearch(IsolationLevel level) =>
        Unordered.Count > 0 && level.Implies(IsolationLevel.SnapshotIsolation) && (_hasRegisters || !level.Implies(IsolationLevel.Serializable));

    public int NewHub() => Nodes++;

    public bool Has(string anomaly) => Anomalies.Exists(known => known.Name == anomaly);

    /// <summary>Session or real-time order among some transactions. It uses one more hub for each transaction, numbered from <see cref="Nodes"/>.</summary>
    public List<Dependency> EdgesOf(TxnOrder order, int[] byCompletion)
    {
        var edges = new List<Dependency>(order == TxnOrder.None ? 0 : 3 * byCompletion.Length);
        if (order == TxnOrder.RealTime && _hasRealTime)
        {
            AddTimeline(edges, byCompletion, DependencyKind.RealTime);
        }
        else if (order != TxnOrder.None && _hasSessions)
        {
            foreach (var session in byCompletion.GroupBy(txn => _operations[txn].Client))
            {
                AddTimeline(edges, [.. session], DependencyKind.Session);
            }
        }

        return edges;
    }

    /// <summary>A chain of hubs, one for each completion. Nothing follows a transaction of unknown outcome: it may commit at any time.</summary>
    private void AddTimeline(List<Dependency> edges, int[] byCompletion, DependencyKind kind)
    {
        var finished = Array.FindAll(byCompletion, txn => _operations[txn].Outcome == Outcome.Ok);
        var byInvocation = (int[])byCompletion.Clone();
        Array.Sort(Array.ConvertAll(byInvocation, txn => _operations[txn].InvokedAt), byInvocation);
        var passed = 0;
        foreach (var txn in byInvocation)
        {
            for (; passed < finished.Length && _operations[finished[passed]].CompletedAt < _operations[txn].InvokedAt; passed++)
            {
                edges.Add(new Dependency(finished[passed], Nodes + finished[passed], kind));
                if (passed > 0)
                {
                    edges.Add(new Dependency(Nodes + finished[passed - 1], Nodes + finished[passed], kind));
                }
            }

            if (passed > 0)
            {
                edges.Add(new Dependency(Nodes + finished[passed - 1], txn, kind));
            }
        }
    }

    private List<List<KeyAccess>> AccessesByKey()
    {
        var keys = new Dictionary<string, List<KeyAccess>>(StringComparer.Ordinal);
        for (var txn = 0; txn < _operations.Length; txn++)
        {
            var isAnswered = _operations[txn].Outcome == Outcome.Ok;
            var steps = ((isAnswered ? _operations[txn].Reply : _operations[txn].Command) as Txn)?.Steps
                ?? throw new UnjudgeableHistory(txn, $"The {(isAnswered ? "reply" : "command")} of {Anomaly.NameOf(txn)} is not a {nameof(Txn)}.");
            foreach (var step in steps.Span)
            {
                if (step.Kind == TxnStepKind.Read && !isAnswered)
                {
                    continue;
                }

                if (!keys.TryGetValue(step.Key, out var accesses))
                {
                    keys.Add(step.Key, accesses = []);
                }

                accesses.Add(new KeyAccess(txn, step, accesses is [.., var last] && last.Txn == txn ? last : null));
            }
        }

        return [.. keys.Values];
    }
}
