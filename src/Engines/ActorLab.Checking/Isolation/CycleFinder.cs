using System.Runtime.CompilerServices;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Finds short cycles by a breadth-first search from each transaction that lies on one. That is quadratic, so the effort is capped at a
/// multiple of the graph's size. The cap can cost an explanation its brevity, but no verdict depends on it.
/// </summary>
internal sealed class CycleFinder(DependencyGraph graph, Condensation condensation)
{
    private const int MinEffort = 500_000;

    /// <summary>By node and automaton state: the latest search that got there, and by which edge from where.</summary>
    private readonly (int Search, int Edge, int Parent)[] _visits = new (int, int, int)[graph.Nodes * CycleShape.States];
    private List<int> _layer = [];
    private List<int> _nextLayer = [];
    private int _search;
    private long _effort;

    /// <summary>The shortest cycle of a shape; empty if none was found.</summary>
    public Seq<Dependency> Shortest(CycleShape shape) => Shortest(shape.Next, cycle => CycleShape.Of(cycle) == shape);

    /// <summary>The shortest cycle that the graph's level forbids; empty only if there is none.</summary>
    public Seq<Dependency> Shortest(IsolationLevel level) => Shortest((_, _) => CycleShape.Accept, cycle => level.Implies(CycleShape.Of(cycle).RulesOut));

    private Seq<Dependency> Shortest(Func<int, DependencyKind, int> automaton, Func<Seq<Dependency>, bool> isWanted)
    {
        Seq<Dependency> best = [];

        // Shallow passes first: they are cheap, and most anomalies involve few transactions.
        foreach (var maxLength in (int[])[2, 4, int.MaxValue])
        {
            _effort = MinEffort + (2L * graph.EdgeCount);
            for (var i = 0; i < condensation.OnCycles.Length && _effort > 0 && best.Count != 2; i++)
            {
                if (WalkThrough(condensation.OnCycles[i], automaton, best.IsEmpty ? maxLength : best.Count - 1) is { } walk)
                {
                    best = SimpleCycles(graph.DependenciesAlong(walk)).Where(isWanted).DefaultIfEmpty(best).MinBy(cycle => cycle.Count);
                }
            }

            if (!best.IsEmpty)
            {
                break;
            }
        }

        return best;
    }

    /// <summary>The edges of the shortest closed walk through a node that the automaton accepts.</summary>
    private List<int>? WalkThrough(int node, Func<int, DependencyKind, int> automaton, int maxLength)
    {
        var (origin, goal) = (node * CycleShape.States, (node * CycleShape.States) + CycleShape.Accept);
        _visits[origin].Search = ++_search;
        _layer.Clear();
        _layer.Add(origin);
        for (var length = 0; _layer.Count > 0; length++)
        {
            Expand(_layer, null, goal);
            if (_visits[goal].Search == _search || length == maxLength)
            {
                break;
            }

            _nextLayer.Clear();
            Expand(_nextLayer, automaton, goal);
            (_layer, _nextLayer) = (_nextLayer, _layer);
        }

        if (_visits[goal].Search != _search)
        {
            return null;
        }

        var walk = new List<int>();
        for (var at = goal; at != origin; at = _visits[at].Parent)
        {
            walk.Add(_visits[at].Edge);
        }

        return walk;
    }

    /// <summary>Follows the edges into the current layer: with an automaton those that have a length, without one the others.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Expand(List<int> reached, Func<int, DependencyKind, int>? automaton, int goal)
    {
        for (var i = 0; i < _layer.Count && _visits[goal].Search != _search; i++)
        {
            var (node, state) = Math.DivRem(_layer[i], CycleShape.States);
            for (var index = graph.FirstInto(node); index != DependencyGraph.NoEdge; index = graph[index].Next, _effort--)
            {
                ref readonly var edge = ref graph[index];
                if (edge.Kind.HasValue != (automaton is not null) || !condensation.ShareCycle(edge.From, node))
                {
                    continue;
                }

                var next = edge.Kind is { } kind ? automaton!(state, kind) : state;
                var visit = (edge.From * CycleShape.States) + next;
                if (next != CycleShape.Reject && _visits[visit].Search != _search)
                {
                    _visits[visit] = (_search, index, _layer[i]);
                    reached.Add(visit);
                }
            }
        }
    }

    /// <summary>
    /// Splits a walk wherever it meets a transaction again. If the walk has no adjacent anti-dependencies, neither has one of its parts.
    /// </summary>
    private static IEnumerable<Seq<Dependency>> SimpleCycles(List<Dependency> walk)
    {
        var (path, places) = (new List<Dependency>(), new Dictionary<int, int>());
        foreach (var edge in walk)
        {
            places[edge.From] = path.Count;
            path.Add(edge);
            if (places.TryGetValue(edge.To, out var start))
            {
                var cycle = path[start..];
                path.RemoveRange(start, cycle.Count);
                cycle.ForEach(done => places.Remove(done.From));
                var first = cycle.IndexOf(cycle.MinBy(one => one.From));
                yield return [.. cycle[first..], .. cycle[..first]];
            }
        }
    }
}
