using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A command of <c>partition</c> that cuts links, for real and simulated nodes alike.</summary>
public sealed class PartitionSyntax(
    string example, string description, Parameter[] parameters, Func<CommandContext, Set<NodeId>, (string Shown, Set<Link> Cuts)> cutsOf)
{
    public const string Summary = "Cut and heal links between nodes, one direction at a time.";

    public static Parameter Add => Parameter.Flag("add", "add to the current partition");

    public static Command Heal => FaultSyntax.Of(
        "partition heal", "Heals all links, or the named ones.",
        Parameter.Text("links", "one-way links separated by commas, such as n1>n2,n2>n1; all if omitted").Optional());

    public static Command Show =>
        FaultSyntax.Reading("partition show", "Shows the requested partition and, on a cluster, what probes between the nodes observe.");

    public Command Command => FaultSyntax.Of($"partition {example}", description, [.. parameters, Add]);

    /// <summary>The shapes that involve no chance.</summary>
    /// <param name="exampleGroups">The argument in the example of <c>split</c>.</param>
    public static PartitionSyntax[] Fixed(string exampleGroups) =>
    [
        new($"split '{exampleGroups}'", "Splits all nodes into groups that cannot reach each other.",
            [Parameter.Text("groups", "groups of nodes: commas inside, bars between, such as n1,n2|n3")],
            (c, nodes) =>
            {
                var groups = LinkText.Groups(c.Text("groups"), nodes);
                return (LinkText.Show(groups), Partition.Split(nodes, groups));
            }),
        new("isolate n1", "Cuts nodes off from all others.", [FaultSyntax.Nodes],
            (c, nodes) => (string.Join(",", c.Nodes("nodes")),
                c.Nodes("nodes").SelectMany(node => Partition.Isolate(nodes, new NodeId(node))).ToSet())),
        new("one-way 'n1>n2'", "Cuts one direction: the first node's messages never reach the second.",
            [Parameter.Text("links", "one-way links separated by commas, such as n1>n2,n3>n2")],
            (c, nodes) => (c.Text("links"), LinkText.Links(c.Text("links"), nodes))),
        new("bridge n2", "Two halves, and one node that can reach both.", [Parameter.Node("node", "the bridge")],
            (c, nodes) => (c.Node("node"), Partition.Bridge(nodes, new NodeId(c.Node("node"))))),
        new("majority-ring", "Each node hears a majority, and no two hear the same one.", [],
            (_, nodes) => ("", Partition.MajorityRing(nodes))),
    ];

    /// <param name="defaultSeed">Gives the seed of a line that has none.</param>
    public static PartitionSyntax Random(Func<long> defaultSeed) => new(
        "random --seed=7", "Cuts random one-way links; the same seed cuts the same links.",
        [
            Parameter.Integer("seed", "the seed; chosen and printed if omitted").AsSwitch(),
            Parameter.Number("share", "the share of one-way links to cut").AsSwitch().Between(0, 1).Or("0.3"),
        ],
        (c, nodes) =>
        {
            var seed = c.IntegerOrNull("seed") ?? defaultSeed();
            return ($"--seed={seed}", LinkText.Random(nodes, seed, c.Number("share")));
        });

    /// <summary>Prints a row for each sender and a column for each receiver.</summary>
    public static void ShowLinks(CommandContext c, List<string> nodes, Func<string, string, Cell> markOf) => c.Table(
        ["from \\ to", .. nodes.Select(node => Column.Center(node))],
        nodes.Select(Cell[] (from) => [Cell.Strong(from), .. nodes.Select(to => markOf(from, to))]));

    /// <summary>The same table for a host that has no probes.</summary>
    public static void ShowCuts(CommandContext c, Set<NodeId> nodes, Set<Link> cuts) => ShowLinks(
        c, [.. nodes.Select(node => node.Name)],
        (from, to) => from == to ? Cell.Dim("-")
            : cuts.Contains(new Link(new NodeId(from), new NodeId(to))) ? Cell.Bad("cut")
            : Cell.Good("ok"));

    /// <param name="what">As the user asked it.</param>
    /// <param name="cuts">Directions that are cut.</param>
    /// <param name="all">Directions that there are.</param>
    /// <param name="isConfirmed">Whether all nodes that run have taken it.</param>
    public static Cell Changed(string what, int cuts, int all, bool isConfirmed) => (cuts, isConfirmed) switch
    {
        (0, true) => Cell.Good("all links are healed"),
        (0, false) => Cell.Warn("all links will be healed"),
        (_, true) => $"{what}: {cuts} of {all} one-way links are cut",
        (_, false) => Cell.Warn($"{what}: {cuts} of {all} one-way links will be cut"),
    };

    /// <summary>The links that the arguments cut, and the request in words.</summary>
    public (string What, Set<Link> Cuts) Read(CommandContext c, Set<NodeId> nodes)
    {
        var (shown, cuts) = cutsOf(c, nodes);
        return ($"{Command.Name} {shown}".Trim(), cuts);
    }
}
