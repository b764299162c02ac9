using System.Globalization;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>partition flap</c>: the shapes of the other commands, come and gone by turns.</summary>
internal sealed class FlapPalette(NodeSurvey survey, FaultPlans faults)
{
    private const string Random = "random";

    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    /// <summary>By name, what the shape is of, and how its cuts are read; of what is empty for a shape that is of nothing.</summary>
    private static readonly (string Name, string Of, Func<Set<NodeId>, string, Set<Link>> Cuts)[] Shapes =
    [
        ("split", "groups such as 'n1,n2|n3'", (nodes, of) => Partition.Split(nodes, LinkText.Groups(of, nodes))),
        ("isolate", "nodes such as n3",
            (nodes, of) => LinkText.Nodes(of, nodes).SelectMany(node => Partition.Isolate(nodes, node)).ToSet()),
        ("one-way", "one-way links such as 'n1>n2'", (nodes, of) => LinkText.Links(of, nodes)),
        ("bridge", "a node such as n3", (nodes, of) => LinkText.Nodes(of, nodes) is [var bridge]
            ? Partition.Bridge(nodes, bridge)
            : throw new BadInput("A bridge is one node.")),
        ("majority-ring", "", (nodes, _) => Partition.MajorityRing(nodes)),
    ];

    public Command Command(Parameter add, Func<CommandContext, string, Flapping, CancellationToken, Task> flap) =>
        new("flap", "Repeatedly makes and heals a partition. A heal or a new partition ends it.")
        {
            Parameters =
            [
                Parameter.Choice("shape", "its shape; the current partition if omitted", [.. Shapes.Select(shape => shape.Name), Random]).Optional(),
                Parameter.Text("of", "the shape's nodes or links, as for split, isolate, one-way and bridge").Optional(),
                Parameter.Duration("period", "how long the links stay cut, and then healed").AsSwitch().Between(FaultPlans.ShortestPeriod, Longest).Or(TimeSpan.FromSeconds(2)),
                Parameter.Integer("seed", "for random: the seed, which picks new links each period; random and printed if omitted").AsSwitch(),
                Parameter.Number("share", "for random: the approximate share of one-way links to cut; 0.3 if omitted").AsSwitch().Above(0, MostShare),
                add with { Description = "add to the current partition" },
            ],
            Example = "partition flap isolate n3 --period=2s",
            Handler = (c, stopped) =>
            {
                var now = faults.Flapping is { Drawn: null } flapping ? flapping.Links.Union(flapping.Still) : faults.Current.Cuts;
                var shape = c.TextOrNull("shape");
                if (shape == Random)
                {
                    var (said, drawn) = AtRandom(c, now);
                    return flap(c, said, drawn, stopped);
                }

                if (((string[])["seed", "share"]).FirstOrDefault(c.Has) is { } strange)
                {
                    throw new BadInput($"--{strange} is for partition flap random: leave it out.");
                }

                var cuts = shape is null ? now : CutsOf(shape, c.TextOrNull("of"));
                if (cuts.IsEmpty)
                {
                    throw new BadInput("No link is cut, so there is nothing to flap: name a shape, such as partition flap isolate n3.");
                }

                var still = c.Flag("add") && shape is not null ? now.Except(cuts) : [];
                var what = $"flap {shape} {c.TextOrNull("of")}".Trim().Replace("  ", " ", StringComparison.Ordinal);
                return flap(c, what, new Flapping(cuts, still, c.Duration("period")), stopped);
            },
        };

    /// <summary>With less than all directions in a cut, so that there is always another one.</summary>
    private const double MostShare = 0.95;

    private (string What, Flapping Cuts) AtRandom(CommandContext c, Set<Link> now)
    {
        if (c.TextOrNull("of") is { } of)
        {
            throw new BadInput($"{Random} applies to all nodes; leave \"{SafeText.Shorten(of, 60)}\" out.");
        }

        var nodes = survey.Ids;
        if (nodes.Count < 2)
        {
            throw new BadInput("A lab of one node has no links to cut.");
        }

        var seed = c.IntegerOrNull("seed") ?? System.Random.Shared.Next(1, 1_000_000);
        var all = nodes.SelectMany(node => Partition.Isolate(nodes, node)).ToSet();
        return ($"flap {Random} --seed={seed.ToString(CultureInfo.InvariantCulture)}", new Flapping(all, c.Flag("add") ? now : [], c.Duration("period"))
        {
            Drawn = LinkText.RandomTurns(nodes, seed, c.NumberOrNull("share") ?? 0.3),
        });
    }

    private Set<Link> CutsOf(string name, string? of)
    {
        var shape = Array.Find(Shapes, shape => shape.Name == name);
        return (shape.Of.Length, of) switch
        {
            (0, not null) => throw new BadInput($"{name} applies to all nodes; leave \"{SafeText.Shorten(of, 60)}\" out."),
            ( > 0, null) => throw new BadInput($"partition flap {name} needs {shape.Of}."),
            _ => shape.Cuts(survey.Ids, of ?? ""),
        };
    }
}
