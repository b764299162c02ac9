using System.Runtime.CompilerServices;

namespace ActorLab.Checking;

/// <summary>The strongly connected components of a dependency graph, by Tarjan's algorithm without recursion.</summary>
internal sealed class Condensation
{
    private const int Finished = int.MaxValue;

    private readonly DependencyGraph _graph;
    private readonly bool _keepsOrder;
    private readonly int[] _low;

    /// <summary>For each node, a number shared by its component; 0 if it lies on no cycle.</summary>
    private readonly int[] _component;
    private readonly Stack<int> _open = new();
    private readonly Stack<(int Node, int Number, int Edge)> _calls = new();
    private int _visited;

    public Condensation(DependencyGraph graph, bool keepsOrder = false)
    {
        (_graph, _keepsOrder) = (graph, keepsOrder);
        _low = new int[graph.Nodes];
        _component = new int[graph.Nodes];
        Order = new List<int>(keepsOrder ? graph.Nodes : 0);
        foreach (var commit in graph.Commits)
        {
            if (_low[commit] == 0)
            {
                Visit(commit);
            }
        }

        OnCycles = Array.FindAll(graph.Commits, commit => _component[commit] != 0);
    }

    /// <summary>The transactions whose commit lies on a cycle, by time of completion.</summary>
    public int[] OnCycles { get; }

    /// <summary>
    /// Topological if there is no cycle: the order of completion, with nodes moved earlier where an edge demands it. Empty unless it was
    /// asked for.
    /// </summary>
    public List<int> Order { get; }

    public bool HasCycle => OnCycles.Length > 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool ShareCycle(int one, int other) => _component[one] != 0 && _component[one] == _component[other];

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Visit(int root)
    {
        Enter(root);
        while (_calls.TryPop(out var call))
        {
            var (node, number, edge) = call;
            for (; edge != DependencyGraph.NoEdge && _low[_graph[edge].From] is > 0 and var low; edge = _graph[edge].Next)
            {
                _low[node] = Math.Min(_low[node], low);
            }

            if (edge != DependencyGraph.NoEdge)
            {
                _calls.Push((node, number, edge));
                Enter(_graph[edge].From);
            }
            else if (_low[node] == number)
            {
                var component = _open.Peek() == node ? 0 : number;
                while (_low[node] != Finished)
                {
                    var member = _open.Pop();
                    (_low[member], _component[member]) = (Finished, component);
                    if (_keepsOrder)
                    {
                        Order.Add(member);
                    }
                }
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Enter(int node)
    {
        _low[node] = ++_visited;
        _open.Push(node);
        _calls.Push((node, _visited, _graph.FirstInto(node)));
    }
}
