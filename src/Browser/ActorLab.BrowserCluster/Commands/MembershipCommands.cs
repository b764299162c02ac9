using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.BrowserCluster;

/// <summary>The commands that add and remove members. None waits: the stage shows what follows.</summary>
internal static class MembershipCommands
{
    public static void Add(LiveCluster cluster, CommandContext c)
    {
        var name = NodeAddresses.Ports.Keys.ElementAtOrDefault(cluster.Nodes.Count)
            ?? throw new CommandFailed($"A page runs at most {NodeAddresses.MaxNodes} nodes.");
        cluster.Start(name);
        c.Line(Cell.Strong(name), " is starting");
    }

    public static void Leave(LiveCluster cluster, CommandContext c)
    {
        var name = AkkaSyntax.Leaver(c, cluster.NodeAt, () => cluster.Asked(null).Name);
        var node = cluster.Asked(name);
        if (!Knows(node, name))
        {
            throw new CommandFailed($"{name} is not a member of a cluster.");
        }

        node.Membership!.Leave(NodeAddresses.Of(name));
        c.Line(Cell.Strong(name), " is leaving");
    }

    public static void Down(LiveCluster cluster, CommandContext c)
    {
        var name = AkkaSyntax.Named(c, cluster.NodeAt);
        var asked = BestConnectedFirst(cluster).Where(node => Knows(node, name)).MinBy(node => node.Name == name)
            ?? throw new CommandFailed($"No running node has {name} as a member.");
        Down(asked, name, c);
    }

    private static void Down(RunningNode asked, string member, CommandContext c)
    {
        asked.Membership!.Down(NodeAddresses.Of(member));
        c.Line($"{asked.Name} marks ", Cell.Strong(member), " as down");
    }

    public static void DownLost(LiveCluster cluster, CommandContext c)
    {
        var asked = cluster.Asked(c.NodeOrNull("node") ?? BestConnectedFirst(cluster).FirstOrDefault()?.Name);
        var lost = asked.Membership!.State.Unreachable.Select(member => NodeAddresses.NameOf(member.Address)).Order().ToList();
        lost.ForEach(member => Down(asked, member, c));
        if (lost.Count == 0)
        {
            c.Line($"{asked.Name} reaches all members");
        }
    }

    public static void Join(LiveCluster cluster, CommandContext c)
    {
        var joiner = cluster.Asked(c.Node("joiner"));
        var member = AkkaSyntax.Named(c, cluster.NodeAt);
        if (Knows(joiner, joiner.Name))
        {
            throw new CommandFailed(
                $"{joiner.Name} is in a cluster already, and a process joins only once: node restart {joiner.Name} starts another.");
        }

        joiner.Membership!.Join(NodeAddresses.Of(member));
        c.Line(Cell.Strong(joiner.Name), $" asks {member} to let it in");
    }

    private static bool Knows(RunningNode node, string name) => node.Membership!.State.Members.Any(member => member.Address.Host == name);

    private static IEnumerable<RunningNode> BestConnectedFirst(LiveCluster cluster) => cluster.Nodes
        .Where(node => node.Life == NodeState.Running)
        .OrderByDescending(node => node.Membership!.State.Members.Count - node.Membership.State.Unreachable.Count);
}
