using System.Runtime.CompilerServices;

namespace ActorLab.Checking;

/// <summary>
/// A topological order of an acyclic dependency graph, kept up to date as edges are added. Once no two runs of versions of a key overlap
/// in it, it is an execution that explains the history.
/// </summary>
internal sealed class TrialSchedule
{
    private readonly DependencyGraph _graph;
    private readonly int[] _nodes;
    private readonly int[] _position;
    private readonly int[] _reachedBy;
    private readonly int[] _reachedFrom;
    private readonly List<int> _reached = [];
    private readonly Slot?[] _firstOfWriter;
    private readonly PriorityQueue<Slot, int> _unchecked = new();

    public TrialSchedule(DependencyGraph graph, Evidence evidence)
    {
        _graph = graph;
        _nodes = [.. new Condensation(graph, keepsOrder: true).Order];
        _position = new int[graph.Nodes];
        (_reachedBy, _reachedFrom) = (new int[graph.Nodes], new int[graph.Nodes]);
        Array.Fill(_reachedBy, DependencyGraph.NoEdge);
        for (var i = 0; i < _nodes.Length; i++)
        {
            _position[_nodes[i]] = i;
        }

        _firstOfWriter = new Slot?[evidence.Transactions];
        var lastOfWriter = new Slot?[evidence.Transactions];
        _unchecked.EnsureCapacity(evidence.Unordered.Sum(runs => runs.Length));
        foreach (var runs in evidence.Unordered)
        {
            Slot? previous = null;
            foreach (var run in runs.OrderBy(run => _position[run.First.Txn]))
            {
                var slot = new Slot(run, _position[run.First.Txn]);
                _firstOfWriter[run.First.Txn] ??= slot;
                lastOfWriter[run.First.Txn]?.NextOfWriter = slot;
                lastOfWriter[run.First.Txn] = slot;
                Join(previous, slot);
                previous = slot;
            }
        }
    }

    /// <summary>Roughly, the nodes and edges touched so far.</summary>
    public long Effort { get; private set; }

    /// <summary>Two runs that overlap, in the more likely order; null if there are none. Checking neighbours is enough.</summary>
    public (Slot Earlier, Slot Later)? FindOverlap()
    {
        while (_unchecked.TryPeek(out var slot, out _))
        {
            if (slot.Previous is { } previous && !IsBefore(previous.Run, slot.Run))
            {
                return previous.Rank < slot.Rank ? (previous, slot) : (slot, previous);
            }

            _unchecked.Dequeue().IsQueued = false;
        }

        return null;
    }

    /// <summary>Adds a dependency to the graph, unless it would close a cycle.</summary>
    /// <returns>The other edges of that cycle; null if it was added.</returns>
    public List<int>? TryAdd(Arc dependency)
    {
        var (from, to) = _graph.EndsOf(dependency);
        List<int>? cycle = null;
        Effort++;
        if (_position[from] > _position[to])
        {
            if (Reaches(to, from))
            {
                cycle = [];
                for (var node = to; node != from; node = _reachedFrom[node])
                {
                    cycle.Add(_reachedBy[node]);
                }
            }
            else
            {
                MoveReached(_position[to], _position[from]);
            }

            _reached.ForEach(node => _reachedBy[node] = DependencyGraph.NoEdge);
        }

        if (cycle is null)
        {
            _graph.Add(dependency, isInferred: true);
        }

        return cycle;
    }

    private bool IsBefore(VersionRun earlier, VersionRun later)
    {
        for (var arc = 0; arc < earlier.Arcs; arc++)
        {
            Effort++;
            var (from, to) = _graph.EndsOf(earlier.Before(later, arc));
            if (_position[from] > _position[to])
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Collects the target and its ancestors, as far back as the source stands.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool Reaches(int source, int target)
    {
        _reached.Clear();
        _reached.Add(target);
        _reachedBy[target] = _graph.EdgeCount;
        for (var i = 0; i < _reached.Count && _reachedBy[source] == DependencyGraph.NoEdge; i++)
        {
            for (var edge = _graph.FirstInto(_reached[i]); edge != DependencyGraph.NoEdge; edge = _graph[edge].Next, Effort++)
            {
                var node = _graph[edge].From;
                if (_position[node] >= _position[source] && _reachedBy[node] == DependencyGraph.NoEdge)
                {
                    (_reachedBy[node], _reachedFrom[node]) = (edge, _reached[i]);
                    _reached.Add(node);
                }
            }
        }

        return _reachedBy[source] != DependencyGraph.NoEdge;
    }

    /// <summary>Moves the collected nodes to the front of a range. Both they and the others keep their order.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void MoveReached(int first, int last)
    {
        Effort += last - first;
        var (free, unsorted) = (last, _reached.Count);
        for (var i = last; i >= first; i--)
        {
            var node = _nodes[i];
            if (_reachedBy[node] == DependencyGraph.NoEdge)
            {
                Place(node, free--);
            }
            else
            {
                _reached[--unsorted] = node;
            }
        }

        for (var i = 0; i < _reached.Count; i++)
        {
            Place(_reached[i], first + i);
        }

        // Nodes only move earlier, so a new overlap always involves a run whose first writer moved.
        foreach (var node in _reached)
        {
            var txn = _graph.TransactionAt(node);
            for (var slot = txn is null ? null : _firstOfWriter[txn.Value]; slot is not null; slot = slot.NextOfWriter)
            {
                if (node == txn)
                {
                    Reinsert(slot);
                }
                else
                {
                    Recheck(slot);
                }
            }
        }
    }

    private void Place(int node, int position) => (_nodes[position], _position[node]) = (node, position);

    private void Reinsert(Slot slot)
    {
        while (slot.Previous is { } previous && _position[previous.Run.First.Txn] > _position[slot.Run.First.Txn])
        {
            Join(previous, slot.Next);
            Join(previous.Previous, slot);
            Join(slot, previous);
        }

        Recheck(slot);
    }

    private void Join(Slot? earlier, Slot? later)
    {
        earlier?.Next = later;
        if (later is not null)
        {
            later.Previous = earlier;
            Recheck(later);
        }
    }

    private void Recheck(Slot slot)
    {
        if (!slot.IsQueued)
        {
            slot.IsQueued = true;
            _unchecked.Enqueue(slot, slot.Rank);
        }
    }

    /// <summary>A run among those of its key, which are linked in the order of their first commits.</summary>
    internal sealed class Slot(VersionRun run, int rank)
    {
        public VersionRun Run => run;

        /// <summary>Its position before the search, which follows the order of completion.</summary>
        public int Rank => rank;

        public Slot? Previous { get; set; }

        public Slot? Next { get; set; }

        /// <summary>The run of another key that the same transaction begins.</summary>
        public Slot? NextOfWriter { get; set; }

        public bool IsQueued { get; set; }
    }
}
