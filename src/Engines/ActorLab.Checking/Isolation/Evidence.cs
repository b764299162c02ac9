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
    private readonly Outcome[] _outcomes;
    private readonly bool[] _isCommitted;
    private readonly Dictionary<int, StepPlace> _witnesses = [];
    private readonly bool _hasRealTime;
    private readonly bool _hasSessions;
    private readonly bool _hasRegisters;

    /// <exception cref="UnjudgeableHistory">See <see cref="IsolationChecker.Check(Core.History, IsolationOptions?)"/>.</exception>
    public Evidence(TxnHistory history, IsolationOptions options)
    {
        History = history;
        (_outcomes, _isCommitted) = (new Outcome[Transactions], new bool[Transactions]);
        for (var txn = 0; txn < Transactions; txn++)
        {
            _outcomes[txn] = history.OutcomeOf(txn);
            _isCommitted[txn] = _outcomes[txn] == Outcome.Ok;
            Judged += history.LengthOf(txn) > 0 && _isCommitted[txn] ? 1 : 0;
        }

        Nodes = Transactions;
        var keys = new KeyIndex(history);
        Edges = new PlainList<Arc>(2 * keys.Steps);

        // Reads of any key can show that a transaction of unknown outcome committed, so that is settled before the first edge.
        foreach (var txn in Enumerable.Range(0, keys.Count).SelectMany(keys.ObservedAt))
        {
            _isCommitted[txn] = true;
        }

        // One key at a time: the accesses of all would take as much memory as the history.
        for (var key = 0; key < keys.Count; key++)
        {
            var accesses = keys.AccessesOf(key);
            KeyVersions versions = keys.IsList(key) ? new ListVersions(this, accesses)
                : new RegisterVersions(this, accesses, options.Initial(accesses[0].Step.Key), options.Overwrites);
            versions.CheckReads();
            versions.AddDependencies();
            _hasRegisters |= versions is RegisterVersions { IsWritten: true };
        }

        // What a single read shows comes before what takes the order of versions to see.
        Anomalies = [.. Anomalies.OrderBy(anomaly => anomaly.Name is KeyVersions.IntermediateRead or KeyVersions.LostUpdate)];
        ByCompletion = [.. Enumerable.Range(0, Transactions).Where(IsCommitted)];
        Array.Sort(Array.ConvertAll(ByCompletion, txn => history.CompletedAt(txn) ?? long.MaxValue), ByCompletion);
        (_hasRealTime, _hasSessions) = (options.HasRealTime, options.HasSessions);
    }

    public TxnHistory History { get; }

    public int Transactions => History.Count;

    public int Nodes { get; private set; }

    /// <summary>How many transactions are known to have committed and did something.</summary>
    public int Judged { get; }

    public int LeftOut => Enumerable.Range(0, Transactions).Count(txn => !IsCommitted(txn) && !IsAborted(txn));

    /// <summary>The dependencies through data.</summary>
    public PlainList<Arc> Edges { get; }

    public List<Anomaly> Anomalies { get; } = [];

    /// <summary>For each key that has any, the runs of versions whose order no read shows.</summary>
    public List<VersionRun[]> Unordered { get; } = [];

    /// <summary>The committed transactions.</summary>
    public int[] ByCompletion { get; }

    /// <summary>One of unknown outcome counts only if it was observed: leaving the others out can never add an anomaly.</summary>
    public bool IsCommitted(int txn) => _isCommitted[txn];

    public bool IsAborted(int txn) => _outcomes[txn] == Outcome.Failed;

    /// <summary>Adds an edge that a third step proves.</summary>
    public void AddWitnessed(Arc arc, StepPlace witness)
    {
        _witnesses[Edges.Count] = witness;
        Edges.Add(arc);
    }

    /// <summary>One of the <see cref="Edges"/>, for an explanation.</summary>
    public Dependency DependencyAt(int edge) =>
        DependencyOf(Edges[edge]) with { Witness = _witnesses.TryGetValue(edge, out var witness) ? History.Cite(witness) : null };

    public Dependency DependencyOf(Arc arc) => new(
        arc.From, arc.To, arc.Kind,
        arc.Earlier == Arc.NoStep ? null : History.StepsOf(arc.From)[arc.Earlier],
        arc.Later == Arc.NoStep ? null : History.StepsOf(arc.To)[arc.Later]);

    /// <summary>
    /// Whether an acyclic graph leaves a level open. Any topological order serves as the version order, unless unordered versions have
    /// readers, as only those of registers do, or their writers must not overlap, as under snapshot isolation.
    /// </summary>
    public bool NeedsSearch(IsolationLevel level) =>
        Unordered.Count > 0 && level.Implies(IsolationLevel.SnapshotIsolation) && (_hasRegisters || !level.Implies(IsolationLevel.Serializable));

    public int NewHub() => Nodes++;

    public bool Has(string anomaly) => Anomalies.Exists(known => known.Name == anomaly);

    /// <summary>
    /// Session or real-time order among some transactions, the last edge first. It uses one more hub for each transaction, numbered from
    /// <see cref="Nodes"/>, and at most three edges.
    /// </summary>
    public void AddOrder(TxnOrder order, int[] byCompletion, Action<Arc> add)
    {
        if (order == TxnOrder.RealTime && _hasRealTime)
        {
            AddTimeline(byCompletion, DependencyKind.RealTime, add);
        }
        else if (order != TxnOrder.None && _hasSessions)
        {
            foreach (var session in byCompletion.GroupBy(History.ClientOf).Reverse())
            {
                AddTimeline([.. session], DependencyKind.Session, add);
            }
        }
    }

    /// <summary>A chain of hubs, one for each completion. Nothing follows a transaction of unknown outcome: it may commit at any time.</summary>
    private void AddTimeline(int[] byCompletion, DependencyKind kind, Action<Arc> add)
    {
        var finished = Array.FindAll(byCompletion, txn => _outcomes[txn] == Outcome.Ok);
        var (byInvocation, invoked) = ((int[])byCompletion.Clone(), Array.ConvertAll(byCompletion, History.InvokedAt));
        Array.Sort(invoked, byInvocation);
        var passed = finished.Length;
        for (var i = byInvocation.Length - 1; i >= -1; i--)
        {
            for (; passed > 0 && !(i >= 0 && History.CompletedAt(finished[passed - 1]) < invoked[i]); passed--)
            {
                // What finished after the last invocation precedes nothing.
                if (i < byInvocation.Length - 1)
                {
                    AddHub(passed - 1);
                }
            }

            if (passed > 0)
            {
                add(new Arc(Nodes + finished[passed - 1], byInvocation[i], kind));
            }
        }

        void AddHub(int place)
        {
            if (place > 0)
            {
                add(new Arc(Nodes + finished[place - 1], Nodes + finished[place], kind));
            }

            add(new Arc(finished[place], Nodes + finished[place], kind));
        }
    }
}
