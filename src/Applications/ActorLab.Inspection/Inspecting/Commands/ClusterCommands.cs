using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>The commands of <c>cluster</c> that read the inspector.</summary>
public sealed class ClusterCommands(IInspectedCluster cluster)
{
    public IReadOnlyList<Command> All =>
    [
        FaultSyntax.Reading(
            "cluster show", "The members as one node sees them.",
            Parameter.Node("node", "whose view to show; the best-connected node's if omitted").AsSwitch())
            with { Handler = Show },
        Reading("explain", "Says what the cluster is waiting for.", Explain),
        Reading("gossip", "Who has seen the newest gossip, and who blocks convergence.", Gossip),
        Reading("heartbeats", "Each failure detector: the time since the last heartbeat, and phi.", Heartbeats),
        Reading("events", "What happened last, with Akka's own log lines.", Events),
    ];

    public static void ShowMembers(OutputWriter c, NodeSnapshot view)
    {
        c.Table(
            ["node", "address", "roles", "status", "reachable", "version", "duties"],
            view.Gossip.Members.Select(member => new[]
            {
                Cell.Strong(member.Node), member.Address, $"[{string.Join(", ", member.Roles)}]", StatusCell(member.Status),
                member.IsReachable ? Cell.Good("reachable") : Cell.Bad("unreachable"), member.Version,
                string.Join(", ", DutiesOf(member.Node, view)),
            }));
        c.Line($"Count: {view.Gossip.Members.Length} nodes, as {view.Node} sees them", Tone.Dim);
    }

    public static void ShowEvent(OutputWriter c, string time, AkkaEvent told)
    {
        c.Line($"{time}  {told.Text}", told.Kind is AkkaEventKind.Decision or AkkaEventKind.Unreachable ? Tone.Warn : Tone.Plain);
        if (told.Log is { } line)
        {
            c.Line($"    {line.Node} logs: {line.Text}", Tone.Dim);
        }
    }

    public static Cell StatusCell(string status) => status == "Up" ? Cell.Good(status) : Cell.Warn(status);

    /// <exception cref="CommandFailed">No node answers.</exception>
    public static List<NodeSnapshot> Answering(AkkaFrame frame)
    {
        List<NodeSnapshot> snapshots = [.. frame.Nodes.Where(node => !node.IsStale).Select(node => node.View).OfType<NodeSnapshot>()];
        var running = frame.Nodes.Where(node => node.Life is NodeState.Running or NodeState.Silent).Select(node => node.Name);
        return snapshots.Count > 0 ? snapshots : throw IAkkaSurvey.NoAnswer(running);
    }

    private static IEnumerable<string> DutiesOf(string node, NodeSnapshot view)
    {
        if (view.Gossip.Leader == node)
        {
            yield return "leader";
        }

        if (view.Gossip.Oldest == node)
        {
            yield return "oldest";
        }

        if (Array.Exists(view.Regions, region => region.Coordinator == node))
        {
            yield return "coordinator";
        }
    }

    private static void Explain(OutputWriter c, AkkaFrame frame)
    {
        foreach (var sentence in frame.Explanation)
        {
            c.Line(sentence.Text, sentence.Topic switch
            {
                AkkaTopic.SplitBrain => Tone.Bad,
                AkkaTopic.BlockedJoin or AkkaTopic.Downing => Tone.Warn,
                AkkaTopic.Calm => Tone.Good,
                _ => Tone.Plain,
            });
        }
    }

    private static void Gossip(OutputWriter c, AkkaFrame frame) => c.Table(
        ["node", "version", "seen by", "converged", "blocked by", "suspicions"],
        Answering(frame).Select(node => new Cell[]
        {
            Cell.Strong(node.Node), node.Gossip.Version ?? "", string.Join(",", node.Gossip.SeenBy),
            node.Gossip switch
            {
                { Members: [] } => Cell.Dim("not a member"),
                { HasConverged: true } => Cell.Good("yes"),
                { HasConverged: false } => Cell.Warn("no"),
                _ => Cell.Dim("unknown"),
            },
            string.Join(", ", node.Gossip.Blockers.Select(blocker => blocker.Node + (blocker.IsUnreachable ? " (unreachable)" : ""))),
            string.Join(", ", node.Gossip.Suspicions.Select(suspicion => $"{suspicion.Observer} suspects {suspicion.Subject}")),
        }));

    private static void Heartbeats(OutputWriter c, AkkaFrame frame) => c.Table(
        ["node", "monitors", Column.Right("silent for"), Column.Right("phi"), Column.Right("threshold")],
        Answering(frame).SelectMany(node => node.Heartbeats, (node, peer) => new Cell[]
        {
            Cell.Strong(node.Node), peer.Peer, Phrases.Seconds(peer.SilentMillis),
            peer.Phi < HeartbeatView.MaxPhi ? peer.Phi : Cell.Bad($"over {HeartbeatView.MaxPhi}"), node.Settings.Threshold,
        }));

    private static void Events(OutputWriter c, AkkaFrame frame)
    {
        if (frame.Events.Length == 0)
        {
            c.Line("No node has reported an event.");
        }

        foreach (var told in Enumerable.Reverse(frame.Events).OrderBy(told => told.At))
        {
            ShowEvent(c, $"{Phrases.Seconds((frame.Now - told.At) / 1_000),7} ago", told);
        }
    }

    private Command Reading(string name, string description, Action<OutputWriter, AkkaFrame> show) => new(name, description)
    {
        Example = $"cluster {name}",
        OnlyReads = true,
        Handler = async (c, stopped) => show(c, await cluster.Look(stopped).ConfigureAwait(false)),
    };

    private async Task Show(CommandContext c, CancellationToken stopped)
    {
        var frame = await cluster.Look(stopped).ConfigureAwait(false);
        var view = c.NodeOrNull("node") is { } named
            ? await cluster.Ask<NodeSnapshot>(named, "snapshot", stopped).ConfigureAwait(false)
            : Answering(frame).MaxBy(node => node.Gossip.Members.Count(member => member.IsReachable))!;
        ShowMembers(c, view);
        var outside = frame.Nodes.Where(node => view.Gossip.Members.All(member => member.Node != node.Name)).ToList();
        if (outside.Count > 0)
        {
            c.Line($"Not in the cluster: {string.Join(", ", outside.Select(node => $"{node.Name} ({node.Life.ToWord()})"))}", Tone.Warn);
        }
    }
}
