namespace ActorLab.Core;

/// <summary>What the live page shows of an algorithm, and what it offers to do with it. Every part is optional.</summary>
public sealed record LiveForm
{
    /// <summary>The part of a role's state that matters. Without it the page shows the facts of the inspectors.</summary>
    public Func<object, Seq<StateRow>>? Rows { get; init; }

    /// <summary>How to read the rows, in a sentence or two.</summary>
    public string Legend { get; init; } = "";

    /// <summary>A word or two for a role's state, shown on its node; null to say nothing.</summary>
    public Func<object, string?> Caption { get; init; } = _ => null;

    /// <summary>A command or a reply in a few words; null to use its canonical text.</summary>
    public Func<object, string?> Describe { get; init; } = _ => null;

    /// <summary>
    /// Replaces the algorithm's workload on the live page, such as by one that leaves the user's keys alone: the nth command, given the
    /// lab's nodes, as it is typed after the palette's name. The lab adds <c>--node</c>: node n modulo their number, if that one runs.
    /// </summary>
    public Func<long, Seq<NodeId>, string>? Load { get; init; }

    /// <summary>Commands a second that make a load worth watching.</summary>
    public int Rate { get; init; } = 5;

    /// <summary>Why the named property is false in a world, as a clause with the values; null to list what the last turn changed.</summary>
    public Func<string, IWorld, string?> Explain { get; init; } = (_, _) => null;

    /// <summary>
    /// Whether the properties can be judged for a role that begins with this disk from an earlier lab. Observers that need
    /// the whole past would raise false alarms, so the default is no.
    /// </summary>
    public Func<object, bool> JudgesFrom { get; init; } = _ => false;

    /// <summary>Mutants that break within seconds on real processes.</summary>
    public Seq<LiveMutant> Mutants { get; init; }
}

/// <summary>One line of a node's state. The page puts rows of the same name under each other.</summary>
/// <param name="Name">Such as <c>log</c>.</param>
/// <param name="Cells">The page shows at most <see cref="MaxCells"/>.</param>
public sealed record StateRow(string Name, Seq<StateCell> Cells)
{
    public const int MaxCells = 24;

    /// <summary>The index of the first cell, if the row is the end of a sequence: equal indexes are lined up.</summary>
    public long? First { get; init; }

    /// <summary>A few words after the cells.</summary>
    public string? Note { get; init; }

    /// <summary>Whether the page points out the nodes whose cells differ from the others'.</summary>
    public bool ShouldAgree { get; init; }

    /// <summary>The end of a sequence that has the indexes from <paramref name="first"/> to <paramref name="last"/>.</summary>
    public static StateRow Tail(string name, long first, long last, Func<long, StateCell> cellAt)
    {
        var from = Math.Max(first, last - MaxCells + 1);
        return new StateRow(name, [.. Enumerable.Range(0, (int)(last - from + 1)).Select(i => cellAt(from + i))]) { First = from };
    }
}

/// <summary>One value in a <see cref="StateRow"/>.</summary>
/// <param name="Text">Short; in a sequence about three characters.</param>
/// <param name="Group">Cells of the same group, such as a term, have the same colour.</param>
/// <param name="IsPending">Not final yet: drawn with a dashed outline.</param>
/// <param name="Detail">Shown when the pointer rests on it.</param>
public sealed record StateCell(string Text, long? Group = null, bool IsPending = false, string? Detail = null)
{
    /// <summary>If set, the page merges this row of all nodes into one tree.</summary>
    public TreePlace? Place { get; init; }
}

/// <summary>Where a cell is in a tree that nodes share, such as a tree of blocks.</summary>
/// <param name="Id">The same on every node.</param>
/// <param name="Parent">It need not be among the cells.</param>
/// <param name="Depth">0 for the root.</param>
/// <param name="IsHead">Whether the branch that this node follows ends here.</param>
public sealed record TreePlace(int Id, int Parent, long Depth, bool IsHead);

/// <summary>A mutant, and what makes it break under the algorithm's <see cref="LiveForm.Load"/>.</summary>
/// <param name="Mutant">The wrong variant.</param>
/// <param name="Arguments">For its family, given the number of nodes, such as <c>servers=5 prevote=0</c>.</param>
/// <param name="Rules">What happens to its messages until it breaks.</param>
public sealed record LiveMutant(Mutant Mutant, Func<int, string> Arguments, params Seq<LinkRule> Rules)
{
    /// <summary>Adapts the family's scenario, if it lacks something that a cluster needs.</summary>
    public Func<Scenario, Scenario> Adapt { get; init; } = scenario => scenario;
}
