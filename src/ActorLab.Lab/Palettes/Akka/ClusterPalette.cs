using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>cluster</c>: the members of the Akka cluster.</summary>
internal sealed class ClusterPalette(
    Supervisor supervisor, NodeSurvey survey, AkkaSurvey akka, LeaderWatch leaderWatch, MemberCommands members)
{
    private static readonly TimeSpan TailPause = TimeSpan.FromMilliseconds(500);
    private static readonly Parameter Asked = Parameter.Node("node", "whose view to show; the best-connected node's if omitted").AsSwitch();

    public Palette Palette => new("cluster", "The Akka cluster: its members, and who reaches whom.",
    [
        new Command("show", "The members as one node sees them.")
        {
            Parameters = [Asked],
            Example = "cluster show",
            Handler = Handlers.OrFailed(Show),
        },
        new Command("status", "Each node's own view, side by side.")
        {
            Example = "cluster status",
            Handler = Status,
        },
        new Command("leader", "The leader of each algorithm, and Akka's cluster leader.")
        {
            Example = "cluster leader",
            Handler = Leader,
        },
        new Command("tail", "Follows what changes: processes, members, reachability, leader.")
        {
            Parameters = [Parameter.Duration("for", "how long; until Ctrl-C if omitted").AsSwitch().Between(TimeSpan.FromSeconds(1), TimeSpan.FromHours(1))],
            Example = "cluster tail --for=30s",
            TimeLimit = TimeSpan.FromHours(1),
            Handler = Tail,
        },
        leaderWatch.Command,
        .. members.All,
    ]);

    public static void ShowMembers(CommandContext c, NodeStatus status)
    {
        c.Table(
            ["node", "address", "roles", "status", "reachable"],
            status.Members.Select(member => new[]
            {
                Cell.Strong(member.Node), member.Address, $"[{string.Join(", ", member.Roles)}]", StatusCell(member.Status),
                member.Reachable ? Cell.Good("reachable") : Cell.Bad("unreachable"),
            }));
        c.Line($"Count: {status.Members.Count} nodes, as {status.Node} sees them", Tone.Dim);
    }

    private async Task Show(CommandContext c, CancellationToken stopped)
    {
        var status = await akka.ViewOf(c.NodeOrNull("node"), stopped).ConfigureAwait(false);
        ShowMembers(c, status);
        var outside = supervisor.Nodes.Where(node => status.Members.All(member => member.Node != node.Name)).ToList();
        if (outside.Count > 0)
        {
            c.Line($"Not in the cluster: {string.Join(", ", outside.Select(node => $"{node.Name} ({NodeSurvey.LifeOf(node).Text})"))}", Tone.Warn);
        }
    }

    private async Task Status(CommandContext c, CancellationToken stopped)
    {
        var statuses = await survey.Statuses(stopped).ConfigureAwait(false);
        c.Table(
            ["node", "process", "member", Column.Right("sees up"), "sees unreachable", "sees leader", Column.Right("uptime"), Column.Right("incarnation"), Column.Right("faults")],
            statuses.Select(s => s.Answer is { } answer
                ? new Cell[]
                {
                    Cell.Strong(s.Node.Name),
                    NodeSurvey.LifeOf(s.Node),
                    StatusCell(answer.ClusterStatus),
                    answer.Members.Count(m => m.Status == "Up"),
                    Cell.Bad(string.Join(",", answer.Members.Where(m => !m.Reachable).Select(m => m.Node))),
                    answer.Leader,
                    Uptime.Text(TimeSpan.FromSeconds(answer.UptimeSeconds)),
                    answer.Incarnation,
                    answer.FaultPlanVersion,
                }
                : [Cell.Strong(s.Node.Name), NodeSurvey.LifeOf(s.Node), Cell.Dim("no answer"), "", "", "", "", "", ""]));
    }

    private async Task Leader(CommandContext c, CancellationToken stopped)
    {
        var leaders = await survey.Leaders(stopped).ConfigureAwait(false);
        foreach (var (scenario, leader) in leaders)
        {
            c.Say(leader is null ? Cell.Warn($"{scenario} has no leader now") : Cell.Good($"{leader.Node} leads {scenario} in term {leader.Term}"));
        }

        var views = await survey.Statuses(stopped).ConfigureAwait(false);
        foreach (var view in views.Where(v => v.Answer is not null).GroupBy(v => v.Answer!.Leader))
        {
            c.Line($"Akka's cluster leader is {view.Key ?? "nobody"}, according to {string.Join(", ", view.Select(v => v.Node.Name))}", Tone.Dim);
        }

        if (leaders.Any(known => known.Leader is null))
        {
            throw new CommandFailed("There is no leader: no majority of nodes can reach each other, or an election is in progress.");
        }
    }

    private async Task Tail(CommandContext c, CancellationToken stopped)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        if (c.DurationOrNull("for") is { } duration)
        {
            limit.CancelAfter(duration);
        }

        var seen = new Dictionary<string, string>(StringComparer.Ordinal);
        try
        {
            while (true)
            {
                await foreach (var (what, value) in Facts(limit.Token).ConfigureAwait(false))
                {
                    if (!seen.TryGetValue(what, out var before) || before != value)
                    {
                        c.Line($"{DateTimeOffset.Now:HH:mm:ss.f}  {what}: {(before is null ? "" : $"{before} -> ")}{value}");
                        seen[what] = value;
                    }
                }

                await Task.Delay(TailPause, limit.Token).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            // The time that the user gave is over.
        }
    }

    private async IAsyncEnumerable<(string What, string Value)> Facts(
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken stopped)
    {
        foreach (var (scenario, leader) in await survey.Leaders(stopped).ConfigureAwait(false))
        {
            yield return ($"{scenario} leader", leader is null ? "nobody" : $"{leader.Node} in term {leader.Term}");
        }

        foreach (var (node, answer) in await survey.Statuses(stopped).ConfigureAwait(false))
        {
            yield return ($"{node.Name} process", NodeSurvey.LifeOf(node).Text);
            if (answer is not null)
            {
                yield return ($"{node.Name} member", answer.ClusterStatus);
                var unreachable = answer.Members.Where(m => !m.Reachable).Select(m => m.Node).ToList();
                yield return ($"{node.Name} does not reach", unreachable.Count == 0 ? "nobody" : string.Join(",", unreachable));
            }
        }
    }

    private static Cell StatusCell(string status) => status == "Up" ? Cell.Good(status) : Cell.Warn(status);
}
