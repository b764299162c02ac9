using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>partition</c>: which links carry nothing.</summary>
internal static class PartitionPalette
{
    /// <summary>Until then, what was heard may have been on its way when the plan changed, and silence may end with the next probe.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(2);

    private static readonly Parameter Add = Parameter.Flag("add", "keep the current cuts as well");

    public static Palette For(LabContext lab) => new("partition", "Cut and heal links between nodes, one direction at a time.",
    [
        Shape(lab, "split", "Splits all nodes into groups that cannot reach each other.", "split 'n1,n2|n3,n4,n5'",
            [Parameter.Text("groups", "groups of nodes: commas inside, bars between, such as n1,n2|n3,n4,n5")],
            c =>
            {
                var groups = LinkText.Groups(c.Text("groups"), lab.Ids);
                return (LinkText.Show(groups), Partition.Split(lab.Ids, groups));
            }),
        Shape(lab, "isolate", "Cuts nodes off from all others.", "isolate n3",
            [Parameter.NodeList("nodes", "one or more nodes")],
            c => (string.Join(",", c.Nodes("nodes")),
                c.Nodes("nodes").SelectMany(node => Partition.Isolate(lab.Ids, new NodeId(node))).ToSet())),
        Shape(lab, "one-way", "Cuts one direction: the first node's messages never reach the second.", "one-way 'n1>n2'",
            [Parameter.Text("links", "one-way links separated by commas, such as n1>n2,n3>n2")],
            c => (c.Text("links"), LinkText.Links(c.Text("links"), lab.Ids))),
        Shape(lab, "bridge", "Two halves, and one node that can reach both.", "bridge n3",
            [Parameter.Node("node", "the bridge")],
            c => (c.Node("node"), Partition.Bridge(lab.Ids, new NodeId(c.Node("node"))))),
        Shape(lab, "majority-ring", "Each node hears a majority, and no two hear the same one.", "majority-ring", [],
            _ => ("", Partition.MajorityRing(lab.Ids))),
        Shape(lab, "random", "Cuts random one-way links; the same seed cuts the same links.", "random --seed=7",
            [
                Parameter.Integer("seed", "the seed; random and printed if omitted").AsSwitch(),
                Parameter.Number("share", "the share of one-way links to cut").AsSwitch().Between(0, 1).Or("0.3"),
            ],
            c =>
            {
                var seed = c.IntegerOrNull("seed") ?? System.Random.Shared.Next(1, 1_000_000);
                return ($"--seed={seed}", LinkText.Random(lab.Ids, seed, c.Number("share")));
            }),
        FlapPalette.Command(lab, Add, (c, what, cuts, stopped) => Flap(lab, c, what, cuts, stopped)),
        new Command("heal", "Heals all links, or the named ones.")
        {
            Parameters = [Parameter.Text("links", "one-way links separated by commas, such as n1>n2,n2>n1; all if omitted").Optional()],
            Example = "partition heal",
            Handler = (c, stopped) => c.TextOrNull("links") is { } named && LinkText.Links(named, lab.Ids) is var links
                ? Change(lab, c, $"heal {named}", plan => plan.Cuts.Except(links), stopped)
                : Change(lab, c, "heal", _ => [], stopped),
        },
        new Command("show", "Shows the requested cuts and what probes between the nodes observe.")
        {
            Example = "partition show",
            Handler = (c, stopped) => Show(lab, c, stopped),
        },
    ]);

    private static Command Shape(
        LabContext lab, string name, string description, string example, IReadOnlyList<Parameter> parameters,
        Func<CommandContext, (string Shown, Set<Link> Cuts)> cutsOf) => new(name, description)
        {
            Parameters = [.. parameters, Add],
            Example = $"partition {example}",
            Handler = (c, stopped) =>
            {
                var (shown, cuts) = cutsOf(c);
                var add = c.Flag("add");
                return Change(lab, c, $"{name} {shown}".Trim(), plan => add ? plan.Cuts.Union(cuts) : cuts, stopped);
            },
        };

    private static async Task Change(
        LabContext lab, CommandContext c, string what, Func<FaultPlan, Set<Link>> edit, CancellationToken stopped)
    {
        var (plan, missing) = await lab.Faults.Cut(what, edit, stopped).ConfigureAwait(false);
        c.Say(Changed(what, plan.Cuts.Count, lab.Ids.Count * (lab.Ids.Count - 1), missing.Count == 0));
        Tell(c, missing);
    }

    /// <param name="what">As the user asked it.</param>
    /// <param name="cuts">Directions that are cut.</param>
    /// <param name="all">Directions that there are.</param>
    /// <param name="isConfirmed">Whether all nodes that run have taken it.</param>
    internal static Cell Changed(string what, int cuts, int all, bool isConfirmed) => (cuts, isConfirmed) switch
    {
        (0, true) => Cell.Good("all links are healed"),
        (0, false) => Cell.Warn("all links will be healed"),
        (_, true) => $"{what}: {cuts} of {all} one-way links are cut",
        (_, false) => Cell.Warn($"{what}: {cuts} of {all} one-way links will be cut"),
    };

    internal static void Tell(CommandContext c, IReadOnlyList<string> missing)
    {
        if (missing.Count > 0)
        {
            c.Line($"{string.Join(", ", missing)} has not confirmed yet, and will get the plan as soon as it answers", Tone.Warn);
        }
    }

    private static async Task Flap(LabContext lab, CommandContext c, string what, Flapping cuts, CancellationToken stopped)
    {
        var (_, missing) = await lab.Faults.Flap(what, cuts, stopped).ConfigureAwait(false);
        var which = cuts.Drawn is null ? $"{cuts.Links.Count} one-way links" : "different one-way links each time";
        c.Line($"{what}: {which} are cut for {Durations.Format(cuts.Period)}, then healed for as long, until partition heal");
        Tell(c, missing);
    }

    private static async Task Show(LabContext lab, CommandContext c, CancellationToken stopped)
    {
        var plan = lab.Faults.Current;
        var since = lab.Faults.Edits is [.., var last] ? DateTimeOffset.Now - last.At : TimeSpan.MaxValue;
        var answers = await lab.AskAll(lab.Nodes.Links, stopped).ConfigureAwait(false);
        var names = lab.Supervisor.Names;
        var flapping = lab.Faults.Flapping;
        var columns = names.Select(name => Column.Center(name)).Prepend("from \\ to").ToList();
        c.Table(columns, names.Select(from => answers
            .Select(to => flapping?.Links.Contains(new Link(new NodeId(from), new NodeId(to.Node.Name))) == true
                ? Cell.Warn("flaps") // probes are too slow to tell which turn it is
                : Mark(from, to.Node.Name, plan, to.Answer?.FirstOrDefault(link => link.Peer == from), since))
            .Prepend(Cell.Strong(from))
            .ToList()));
        c.Line(Cell.Good("ok"), ": heard, ", Cell.Bad("cut"), ": silent as asked, ", Cell.Warn("unheard"), ": silent though not cut, ",
            Cell.Warn("leaks"), ": heard though cut, ", Cell.Dim("?"), ": no answer");
        c.Line(lab.Bin is null ? "Probes take up to two seconds to see a change." : "Clients and services are never cut off.", Tone.Dim);
        if (flapping is not null)
        {
            var which = flapping.Drawn is null ? $"{flapping.Links.Count}" : "random";
            c.Line($"{which} one-way links are flapping: cut for {Durations.Format(flapping.Period)}, then healed for as long; partition heal ends it.", Tone.Warn);
        }

        if (lab.Faults.Edits is { Count: > 0 } edits)
        {
            c.Line($"since {edits[^1].At:HH:mm:ss}: {edits[^1].What}", Tone.Dim);
        }
    }

    /// <param name="from">Who sends.</param>
    /// <param name="to">Who hears it, or not.</param>
    /// <param name="plan">What was asked.</param>
    /// <param name="observed">By the one who hears; null without an answer.</param>
    /// <param name="since">How long the plan has been in force: it is blamed for nothing that was heard before.</param>
    internal static Cell Mark(string from, string to, FaultPlan plan, LinkStatus? observed, TimeSpan since) =>
        (from == to, plan.IsCut(new NodeId(from), new NodeId(to)), observed?.Reachable) switch
        {
            (true, _, _) => Cell.Dim("-"),
            (_, _, null) => Cell.Dim("?"),
            (_, false, true) => Cell.Good("ok"),
            (_, true, false) => Cell.Bad("cut"),
            (_, false, false) => since < Settling ? Cell.Dim("?") : Cell.Warn("unheard"),
            (_, true, true) => since - TimeSpan.FromMilliseconds(observed.LastHeardMillisAgo ?? 0) < Settling ? Cell.Bad("cut") : Cell.Warn("leaks"),
        };
}
