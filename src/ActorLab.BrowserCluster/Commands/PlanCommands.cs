using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Lab;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>The commands that change the fault plan.</summary>
internal static class PlanCommands
{
    public static ActingCommand[] OnCuts =>
        [.. LinkCommands.Shapes("n1|n2,n3").Select(Cutting), new(PartitionSyntax.Heal, (cluster, c) => new Links(cluster).Heal(c))];

    public static ActingCommand[] OnRules =>
        [Adding(LinkSyntax.Drop), Adding(LinkSyntax.Delay), new(LinkSyntax.Clear, (cluster, c) => new Links(cluster).ClearRules(c))];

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

    private static ActingCommand Cutting(PartitionSyntax shape) => new(shape.Command, (cluster, c) => new Links(cluster).Cut(c, shape));

    private static ActingCommand Adding(LinkSyntax syntax) =>
        new(syntax.Command, (cluster, c) => new Links(cluster).AddRule(c, syntax, AgentPlan.Require));

    private sealed class Links(LiveCluster cluster) : LinkCommands(cluster.Ids)
    {
        protected override Set<Link> Cuts { get => cluster.Faults.Cuts; set => cluster.Obey(cluster.Faults with { Cuts = value }); }

        protected override Seq<LinkRule> Rules { get => cluster.Faults.Links; set => cluster.Obey(cluster.Faults with { Links = value }); }

        protected override int LastRule { get => cluster.LastRule; set => cluster.LastRule = value; }
    }
}
