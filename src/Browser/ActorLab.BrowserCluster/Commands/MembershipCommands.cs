using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>The commands that add and remove members. None waits: the stage shows what follows.</summary>
internal static class MembershipCommands
{
    public static void Add(LiveCluster cluster, CommandContext c)
    {
        var name = cluster.NextName ?? throw new CommandFailed($"A page runs at most {NodeAddresses.MaxNodes} nodes.");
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

        MembershipOf(node).Leave(cluster.Network.AddressOf(name));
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
        MembershipOf(asked).Down(asked.Process.Network.AddressOf(member));
        c.Line($"{asked.Name} marks ", Cell.Strong(member), " as down");
    }

    public static void DownLost(LiveCluster cluster, CommandContext c)
    {
        var asked = cluster.Asked(c.NodeOrNull("node") ?? BestConnectedFirst(cluster).FirstOrDefault()?.Name);
        var lost = MembershipOf(asked).State.Unreachable.Select(member => cluster.Network.NameOf(member.Address)).Order().ToList();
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

        MembershipOf(joiner).Join(cluster.Network.AddressOf(member));
        c.Line(Cell.Strong(joiner.Name), $" asks {member} to let it in");
    }

    private static Akka.Cluster.Cluster MembershipOf(RunningNode node) =>
        node.Membership ?? throw new CommandFailed($"The actor system of {node.Name} has no cluster.");

    private static bool Knows(RunningNode node, string name) =>
        MembershipOf(node).State.Members.Any(member => node.Process.Network.NameOf(member.Address) == name);

    private static IEnumerable<RunningNode> BestConnectedFirst(LiveCluster cluster) => cluster.Nodes
        .Where(node => node is { Life: NodeState.Running, Membership: not null })
        .OrderByDescending(node => node.Membership!.State.Members.Count - node.Membership.State.Unreachable.Count);
}
