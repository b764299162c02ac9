using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Explains why a search found no version order.</summary>
internal static class Refutation
{
    /// <param name="graph">Acyclic, with the dependencies that the search has inferred.</param>
    /// <param name="level">The level that is ruled out.</param>
    /// <param name="one">A run that can come neither before nor after the other.</param>
    /// <param name="other">Another run of the same key.</param>
    public static Anomaly Explain(DependencyGraph graph, IsolationLevel level, VersionRun one, VersionRun other)
    {
        // The database gets the benefit of the doubt: the anomaly is named after the milder cycle.
        var cycles = new[] { CycleIf(graph, level, one, other), CycleIf(graph, level, other, one) }
            .Where(cycle => !cycle.IsEmpty).OrderByDescending(cycle => Array.IndexOf(CycleShape.All, CycleShape.Of(cycle))).ToSeq();
        var shape = level.Implies(IsolationLevel.Serializable) ? CycleShape.G2
            : cycles.IsEmpty || CycleShape.Of(cycles[0]) == CycleShape.Nonadjacent ? CycleShape.Nonadjacent
            : CycleShape.Single;
        var writes = Seq.Of(one.First, one.Last, other.First, other.Last).Select(place => graph.History.Cite(place)).ToSeq();
        var runs = $"{Describe(one, graph.History)} and {Describe(other, graph.History)}";
        var summary = $"{runs}. No read shows which came first, but either order leads to a cycle." + cycles.Count switch
        {
            0 => " Which cycle depends on the order of further writes.",
            1 => " One is shown; the other depends on the order of further writes.",
            _ => "",
        };
        var anomaly = shape.ToAnomaly(level.Order, summary, cycles);
        return anomaly with { Transactions = [.. anomaly.Transactions.Union(writes.Select(write => write.Transaction)).Order()], Cited = writes };
    }

    private static string Describe(VersionRun run, TxnHistory history) => run.First == run.Last
        ? $"{history.Cite(run.First)}"
        : $"{history.Cite(run.First)} (followed by read-and-write updates until {history.Cite(run.Last)})";

    private static Seq<Dependency> CycleIf(DependencyGraph graph, IsolationLevel level, VersionRun earlier, VersionRun later)
    {
        var assumed = Enumerable.Range(0, earlier.Arcs).Select(arc => earlier.Before(later, arc)).ToList();
        assumed.ForEach(arc => graph.Add(arc, isInferred: false));
        var cycle = new CycleFinder(graph, new Condensation(graph)).Shortest(level);
        assumed.ForEach(_ => graph.RemoveLast());
        return cycle;
    }
}
