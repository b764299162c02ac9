namespace ActorLab.Core;

/// <summary>What the live page shows for an algorithm, and the actions that it offers. Every member is optional.</summary>
public sealed record LiveForm
{
    /// <summary>Turns a role's state into the rows to display. If null, the page shows the inspectors' facts.</summary>
    public Func<object, Seq<StateRow>>? Rows { get; init; }

    /// <summary>How to read the rows, in a sentence or two.</summary>
    public string Legend { get; init; } = "";

    /// <summary>Returns a word or two about a role's state, to show on its node; null to show nothing.</summary>
    public Func<object, string?> Caption { get; init; } = _ => null;

    /// <summary>
    /// Returns what a role is collecting now, such as votes, or null. If this member is null, the page shows a set or map of nodes in the
    /// role's state that it has seen grow.
    /// </summary>
    public Func<object, ScenarioRequest, LiveTally?>? Collects { get; init; }

    /// <summary>
    /// Returns what a turn did and why, or null to show its notes or what it changed. Mutants and edited code get the same captions, so
    /// give a reason only if it is true in the states before and after.
    /// </summary>
    public Func<Happening, string?> Why { get; init; } = _ => null;

    /// <summary>Returns a sentence about the numbers that the scenario runs with, such as its quorums, or null.</summary>
    public Func<ScenarioRequest, Cell?> Setting { get; init; } = _ => null;

    /// <summary>Whether a role's state is that of a traitor.</summary>
    public Func<object, bool> IsTraitor { get; init; } = state => state is TurncoatState;

    /// <summary>Words a highlight for the line under the live page's stage.</summary>
    public Func<Highlight, string> Moment { get; init; } = highlight => highlight.Text;

    /// <summary>Describes a command or a reply in a few words; returns null to list its name and fields.</summary>
    public Func<object, string?> Describe { get; init; } = _ => null;

    /// <summary>
    /// Names a message where a step is told, for example after the message that it wraps; returns null to use its type's name. Commands
    /// that select messages, such as link rules, always take the type's name.
    /// </summary>
    public Func<object, string?> MessageName { get; init; } = _ => null;

    /// <summary>
    /// Replaces the algorithm's workload on the live page, for example with one that leaves the user's keys alone. Given n and the lab's
    /// nodes, it returns the nth command as typed after the palette's name. The lab adds <c>--node</c> for node n modulo the number of
    /// nodes, if that node is running.
    /// </summary>
    public Func<long, Seq<NodeId>, string>? Load { get; init; }

    /// <summary>The number of commands per second that makes the load worth watching.</summary>
    public int Rate { get; init; } = 5;

    /// <summary>A delay that the page puts on the scenario's links while its load runs, if the idea needs messages to be under way.</summary>
    public TimeSpan LoadDelay { get; init; }

    /// <summary>
    /// Given a property's name and a world that violates it, returns a clause that explains why, with the values involved. Return null to
    /// use <see cref="Property.Always.Explain"/>, or without that to list what the last turn changed.
    /// </summary>
    public Func<string, IWorld, string?> Explain { get; init; } = (_, _) => null;

    /// <summary>
    /// Whether the properties can be judged when a role starts from this disk, left by an earlier lab. The default is false, because
    /// observers that need the whole past would raise false alarms.
    /// </summary>
    public Func<object, bool> JudgesFrom { get; init; } = _ => false;

    /// <summary>Mutants that break within seconds on real processes.</summary>
    public Seq<LiveMutant> Mutants { get; init; }
}

/// <summary>What a role is collecting, shown at its node as <c>votes 2 of 3</c>.</summary>
/// <param name="What">A word in the plural.</param>
/// <param name="Has">How many it has.</param>
/// <param name="Needs">How many it waits for.</param>
public sealed record LiveTally(string What, int Has, int Needs);

/// <summary>One row of a node's state on the live page. Rows with the same name are shown one above the other.</summary>
/// <param name="Name">Such as <c>log</c>.</param>
/// <param name="Cells">The page shows at most <see cref="MaxCells"/>.</param>
public sealed record StateRow(string Name, Seq<StateCell> Cells)
{
    public const int MaxCells = 24;

    /// <summary>The index of the first cell, if the row is the tail of a sequence. The page aligns cells with equal indexes.</summary>
    public long? First { get; init; }

    /// <summary>A few words after the cells.</summary>
    public string? Note { get; init; }

    /// <summary>Whether the page points out the nodes whose cells differ from the others'.</summary>
    public bool ShouldAgree { get; init; }

    /// <summary>
    /// Creates a row with the last <see cref="MaxCells"/> items of a sequence whose indexes run from <paramref name="first"/> to
    /// <paramref name="last"/>, inclusive.
    /// </summary>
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

    /// <summary>One or two short lines that the stage shows in place of the text where it has room, such as an entry's value.</summary>
    public string? Label { get; init; }
}

/// <summary>Where a cell is in a tree that nodes share, such as a tree of blocks.</summary>
/// <param name="Id">The same on every node.</param>
/// <param name="Parent">It need not be among the cells.</param>
/// <param name="Depth">0 for the root.</param>
/// <param name="IsHead">Whether the branch that this node follows ends here.</param>
public sealed record TreePlace(int Id, int Parent, long Depth, bool IsHead);

/// <summary>
/// A mutant that the live page offers, and the conditions that make it fail under the algorithm's <see cref="LiveForm.Load"/>.
/// </summary>
/// <param name="Mutant">The broken variant.</param>
/// <param name="Arguments">Given the number of nodes, returns the arguments for its family, such as <c>servers=5 prevote=0</c>.</param>
/// <param name="Rules">The link rules to apply until it fails.</param>
public sealed record LiveMutant(Mutant Mutant, Func<int, string> Arguments, params Seq<LinkRule> Rules)
{
    /// <summary>Adapts the family's scenario, if it lacks something that a cluster needs.</summary>
    public Func<Scenario, Scenario> Adapt { get; init; } = scenario => scenario;
}
