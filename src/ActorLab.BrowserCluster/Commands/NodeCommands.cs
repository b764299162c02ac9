using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using Akka.Actor;

namespace ActorLab.BrowserCluster;

/// <summary>The commands that act on processes and members. None waits: the stage shows what follows.</summary>
internal static class NodeCommands
{
    private static readonly TimeSpan StopsWithin = TimeSpan.FromSeconds(30);

    public static ActingCommand[] OnProcesses =>
    [
        OnEach(FaultSyntax.Kill, (cluster, node, _) =>
        {
            cluster.Kill(node);
            return AnswerText.Killed(node.Name, process: null);
        }),
        OnEach(AkkaSyntax.Stop(StopsWithin), (cluster, node, _) => Stop(cluster, node)),
        new(FaultSyntax.Start, (cluster, c) => Start(cluster, c, killsFirst: false)),
        new(FaultSyntax.Restart, (cluster, c) => Start(cluster, c, killsFirst: true)),
        new(AkkaSyntax.Add, Add),
        OnEach(FaultSyntax.Pause, (_, node, _) =>
        {
            node.Pause();
            return AnswerText.Paused(node.Name);
        }),
        OnEach(AkkaSyntax.Starve, (_, node, c) =>
        {
            node.Starve(c.Number("share"));
            return AkkaSyntax.Starved(node.Name, c.Number("share"));
        }),
        OnEach(FaultSyntax.Resume, (_, node, _) =>
        {
            node.Resume();
            return AnswerText.Resumed;
        }),
    ];

    public static ActingCommand[] OnMembers =>
        [new(AkkaSyntax.Leave, Leave), new(AkkaSyntax.Down, Down), new(AkkaSyntax.Join, Join), new(AkkaSyntax.DownUnreachable, DownLost)];

    private static ActingCommand OnEach(Command command, Func<LiveCluster, RunningNode, CommandContext, string> act) =>
        new(command, (cluster, c) =>
        {
            foreach (var name in c.Nodes("nodes"))
            {
                c.Line(Cell.Strong(name), cluster[name].Process.IsDead ? " is down" : act(cluster, cluster[name], c));
            }
        });

    private static string Stop(LiveCluster cluster, RunningNode node)
    {
        node.Resume();
        cluster.Loop.After(node.Membership is null ? TimeSpan.Zero : StopsWithin, cluster.Loop.Driver, () => cluster.Kill(node));
        if (node.Membership is { System: var system })
        {
            cluster.Loop.As(node.Process, () => CoordinatedShutdown.Get(system).Run(CoordinatedShutdown.ClrExitReason.Instance));
        }

        return " is shutting down";
    }

    private static void Start(LiveCluster cluster, CommandContext c, bool killsFirst)
    {
        foreach (var name in c.Nodes("nodes"))
        {
            if (!killsFirst && !cluster[name].Process.IsDead)
            {
                c.Line(Cell.Strong(name), $" is {cluster[name].Life} already");
                continue;
            }

            cluster.Kill(cluster[name]);
            cluster.Start(name);
            c.Line(Cell.Strong(name), " is starting");
        }
    }

    private static void Add(LiveCluster cluster, CommandContext c)
    {
        var name = NodeAddresses.Ports.Keys.ElementAtOrDefault(cluster.Nodes.Count)
            ?? throw new CommandFailed($"A page runs at most {NodeAddresses.MaxNodes} nodes.");
        cluster.Start(name);
        c.Line(Cell.Strong(name), " is starting");
    }

    private static void Leave(LiveCluster cluster, CommandContext c)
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

    private static void Down(LiveCluster cluster, CommandContext c)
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

    private static void DownLost(LiveCluster cluster, CommandContext c)
    {
        var asked = cluster.Asked(c.NodeOrNull("node") ?? BestConnectedFirst(cluster).FirstOrDefault()?.Name);
        var lost = asked.Membership!.State.Unreachable.Select(member => NodeAddresses.NameOf(member.Address)).Order().ToList();
        lost.ForEach(member => Down(asked, member, c));
        if (lost.Count == 0)
        {
            c.Line($"{asked.Name} reaches all members");
        }
    }

    private static void Join(LiveCluster cluster, CommandContext c)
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

    private static IEnumerable<RunningNode> BestConnectedFirst(LiveCluster cluster) => cluster.Nodes.Where(node => node.Life == "running")
        .OrderByDescending(node => node.Membership!.State.Members.Count - node.Membership.State.Unreachable.Count);
}
