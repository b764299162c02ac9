using System.Runtime.CompilerServices;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The graph that a level requires to be acyclic. Edges are listed by their target, so every traversal runs backwards.</summary>
/// <remarks>
/// Snapshot isolation allows exactly the cycles with two adjacent anti-dependencies (Cerone and Gotsman 2016). For it, a transaction is
/// two nodes, its start and its commit. An anti-dependency leads from a start to a commit and any other from a commit to a start, so
/// the allowed cycles are not cycles here.
/// </remarks>
internal sealed class DependencyGraph
{
    public const int NoEdge = -1;

    // What an edge stands for, unless that is a dependency through data.
    private const int OwnStart = -1;
    private const int InSession = -2;
    private const int InRealTime = -3;

    private readonly Evidence _evidence;
    private readonly List<(Arc Arc, bool IsInferred)> _added = [];
    private readonly int _startOffset;
    private readonly int[] _firstInto;
    private Edge[] _edges;

    /// <param name="evidence">The dependencies.</param>
    /// <param name="level">Selects the kinds of data dependencies.</param>
    /// <param name="order">The order whose edges are added.</param>
    /// <param name="within">If given, only what lies on its cycles is included. Its graph must not be that of a snapshot level.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public DependencyGraph(Evidence evidence, IsolationLevel level, TxnOrder order, Condensation? within = null)
    {
        _evidence = evidence;
        Commits = within?.OnCycles ?? evidence.ByCompletion;
        var hasSnapshots = level.Implies(IsolationLevel.SnapshotIsolation);
        var starts = hasSnapshots && !level.Implies(IsolationLevel.Serializable) ? evidence.Transactions : 0;
        var nodes = evidence.Nodes + (order == TxnOrder.None ? 0 : evidence.Transactions);
        _startOffset = starts > 0 ? nodes : 0;
        _firstInto = new int[nodes + starts];
        Array.Fill(_firstInto, NoEdge);
        _edges = new Edge[(within is null ? evidence.Edges.Count : 0) + (Commits.Length * (order == TxnOrder.None ? 1 : 4)) + 1];
        foreach (var txn in starts > 0 ? Commits : [])
        {
            Link(StartOf(txn), txn, OwnStart, null);
        }

        var lastKind = hasSnapshots ? DependencyKind.ReadWrite : level == IsolationLevel.ReadCommitted ? DependencyKind.WriteRead : DependencyKind.WriteWrite;
        evidence.AddOrder(order, Commits, arc => Link(arc, arc.Kind == DependencyKind.Session ? InSession : InRealTime));
        for (var i = evidence.Edges.Count - 1; i >= 0; i--)
        {
            ref readonly var arc = ref evidence.Edges[i];
            if (arc.Kind <= lastKind && (within?.ShareCycle(arc.From, arc.To) ?? true))
            {
                Link(arc, i);
            }
        }
    }

    public TxnHistory History => _evidence.History;

    public int Nodes => _firstInto.Length;

    public int EdgeCount { get; private set; }

    /// <summary>The nodes of the commits, by time of completion. A commit has the number of its transaction.</summary>
    public int[] Commits { get; }

    public ref readonly Edge this[int edge] => ref _edges[edge];

    public int FirstInto(int node) => _firstInto[node];

    public int StartOf(int txn) => txn + _startOffset;

    /// <summary>The transaction that starts or commits at a node; null for a hub.</summary>
    public int? TransactionAt(int node) => !IsHub(node) ? node : _startOffset > 0 && node >= _startOffset ? node - _startOffset : null;

    public (int From, int To) EndsOf(in Arc dependency) => dependency.Kind == DependencyKind.ReadWrite
        ? (IsHub(dependency.From) ? dependency.From : StartOf(dependency.From), dependency.To)
        : (dependency.From, IsHub(dependency.To) ? dependency.To : StartOf(dependency.To));

    /// <param name="arc">A dependency through data.</param>
    /// <param name="isInferred">See <see cref="Dependency.IsInferred"/>.</param>
    public void Add(Arc arc, bool isInferred)
    {
        _added.Add((arc, isInferred));
        Link(arc, _evidence.Edges.Count + _added.Count - 1);
    }

    /// <summary>Undoes the latest <see cref="Add"/>.</summary>
    public void RemoveLast()
    {
        _firstInto[EndsOf(_added[^1].Arc).To] = _edges[--EdgeCount].Next;
        _added.RemoveAt(_added.Count - 1);
    }

    /// <summary>The dependencies between transactions along a closed walk that begins at one.</summary>
    public List<Dependency> DependenciesAlong(List<int> walk)
    {
        var dependencies = new List<Dependency>();
        for (var i = 0; i < walk.Count; i++)
        {
            if (DependencyOf(_edges[walk[i]], to: _edges[walk[(i + 1) % walk.Count]].From) is not { } next)
            {
                continue;
            }

            if (IsHub(next.From))
            {
                dependencies[^1] = dependencies[^1] with { To = next.To, Later = next.Later };
            }
            else
            {
                dependencies.Add(next);
            }
        }

        return dependencies;
    }

    private bool IsHub(int node) => node >= _evidence.Transactions;

    private Dependency? DependencyOf(Edge edge, int to) => edge.Source switch
    {
        OwnStart => null,
        InSession => new Dependency(edge.From, TransactionAt(to) ?? to, DependencyKind.Session),
        InRealTime => new Dependency(edge.From, TransactionAt(to) ?? to, DependencyKind.RealTime),
        var index when index < _evidence.Edges.Count => _evidence.DependencyAt(index),
        var index => DependencyOf(_added[index - _evidence.Edges.Count]),
    };

    private Dependency DependencyOf((Arc Arc, bool IsInferred) added) =>
        _evidence.DependencyOf(added.Arc) with { IsInferred = added.IsInferred };

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Link(in Arc arc, int source)
    {
        var (from, to) = EndsOf(arc);
        Link(from, to, source, IsHub(arc.To) ? null : arc.Kind);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Link(int from, int to, int source, DependencyKind? kind)
    {
        if (EdgeCount == _edges.Length)
        {
            Array.Resize(ref _edges, EdgeCount + (EdgeCount / 2) + 1);
        }

        _edges[EdgeCount] = new Edge(from, _firstInto[to], source, kind);
        _firstInto[to] = EdgeCount++;
    }

    /// <summary>Twelve bytes, because a graph has about six for each transaction.</summary>
    internal readonly struct Edge(int from, int next, int source, DependencyKind? kind)
    {
        private const int KindBits = 3;
        private const int NoKind = (1 << KindBits) - 1;

        private readonly int _sourceAndKind = checked(source * (1 << KindBits)) | ((int?)kind ?? NoKind);

        public int From => from;

        /// <summary>The next edge with the same target.</summary>
        public int Next => next;

        /// <summary>The index of the dependency that it stands for, or one of the negative constants.</summary>
        public int Source => _sourceAndKind >> KindBits;

        /// <summary>Null if it adds nothing to the length of a cycle: it leads into a hub, or from a start to its commit.</summary>
        public DependencyKind? Kind => (_sourceAndKind & NoKind) is not NoKind and var known ? (DependencyKind)known : null;
    }
}
