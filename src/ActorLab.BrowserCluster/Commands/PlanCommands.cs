using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.BrowserCluster;

/// <summary>The commands that change the fault plan. Their seeds are fixed, so that a link to the run repeats it.</summary>
internal static class PlanCommands
{
    public static ActingCommand[] OnCuts =>
        [.. PartitionSyntax.Fixed("n1|n2,n3").Append(PartitionSyntax.Random(() => 1)).Select(Cutting), new(PartitionSyntax.Heal, Heal)];

    public static ActingCommand[] OnRules => [Adding(LinkSyntax.Drop), Adding(LinkSyntax.Delay), new(LinkSyntax.Clear, Clear)];

    public static ActingCommand[] OnJournals => [.. JournalSyntax.All.Select(Striking), new(JournalSyntax.Heal, HealJournals)];

    private static ActingCommand Striking(JournalSyntax syntax) => new(syntax.Command, (cluster, c) =>
    {
        var faults = syntax.Read(c, cluster.Nodes.Select(node => node.Name));
        cluster.Obey(faults.Aggregate(cluster.Faults, FaultsInForce.WithJournalFault));
        c.Line(string.Join("; ", faults.Select(FaultWords.Of)));
    });

    private static void HealJournals(LiveCluster cluster, CommandContext c)
    {
        cluster.Obey(cluster.Faults with { OfJournals = [] });
        c.Line(JournalSyntax.Healed, Tone.Good);
    }

    private static ActingCommand Cutting(PartitionSyntax shape) => new(shape.Command, (cluster, c) =>
    {
        var (what, cuts) = shape.Read(c, cluster.Ids);
        SetCuts(cluster, c, what, c.Flag("add") ? cluster.Faults.Cuts.Union(cuts) : cuts);
    });

    private static void Heal(LiveCluster cluster, CommandContext c)
    {
        var links = c.TextOrNull("links");
        SetCuts(cluster, c, $"heal {links}", links is null ? [] : cluster.Faults.Cuts.Except(LinkText.Links(links, cluster.Ids)));
    }

    private static void SetCuts(LiveCluster cluster, CommandContext c, string what, Set<Link> cuts)
    {
        cluster.Obey(cluster.Faults with { Cuts = cuts });
        c.Say(PartitionSyntax.Changed(what, cuts.Count, cluster.Nodes.Count * (cluster.Nodes.Count - 1), isConfirmed: true));
    }

    /// <summary>Here a plan's version counts the rules that were added.</summary>
    private static ActingCommand Adding(LinkSyntax syntax) => new(syntax.Command, (cluster, c) =>
    {
        var number = cluster.Faults.Version + 1;
        var rule = syntax.Read(c, defaultSeed: number) with { Id = $"l{number}" };
        AppFaults.Require(rule);
        if (cluster.Faults.Links.Count >= LinkRule.MostRules)
        {
            throw new CommandFailed(LinkSyntax.TooMany);
        }

        cluster.Obey(cluster.Faults with { Version = number, Links = cluster.Faults.Links.Add(rule) });
        c.Line(LinkSyntax.Added(rule));
    });

    private static void Clear(LiveCluster cluster, CommandContext c)
    {
        var before = cluster.Faults.Links;
        var id = LinkSyntax.IdToClear(c, before);
        cluster.Obey(cluster.Faults with { Links = [.. before.Where(rule => id is not null && rule.Id != id)] });
        c.Say(Cell.Good(LinkSyntax.Cleared([.. before.Select(rule => rule.Id)], id, cluster.Faults.Links.Count)));
    }
}
