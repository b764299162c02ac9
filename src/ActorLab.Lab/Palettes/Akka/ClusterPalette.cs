using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.Lab;

/// <summary><c>cluster</c>: the members of the Akka cluster.</summary>
internal sealed class ClusterPalette(NodeSurvey survey, LabInspector inspector, LeaderWatch leaderWatch, MemberCommands members)
{
    public Palette Palette => InspectorPalettes.With(new InspectorPalettes(inspector).Cluster,
    [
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
            Parameters =
            [
                Parameter.Duration("for", "how long; until Ctrl-C if omitted").AsSwitch()
                    .Between(TimeSpan.FromSeconds(1), TimeSpan.FromHours(1)),
            ],
            Example = "cluster tail --for=30s",
            TimeLimit = TimeSpan.FromHours(1),
            Handler = Tail,
        },
        leaderWatch.Command,
        .. members.All,
    ]);

    /// <summary>Akka calls a node Removed also before it has joined.</summary>
    private static string MembershipOf(NodeStatus status, AkkaFrame? frame)
    {
        var hasEnded = frame?.Nodes.FirstOrDefault(node => node.Name == status.Node)?.View?.HasEnded;
        return status.ClusterStatus == "Removed" && hasEnded == false ? "not joined" : status.ClusterStatus;
    }

    private async Task Status(CommandContext c, CancellationToken stopped)
    {
        var statuses = await survey.Statuses(stopped).ConfigureAwait(false);
        var isAnyOutside = statuses.Any(status => status.Answer?.ClusterStatus == "Removed");
        var frame = isAnyOutside ? await inspector.Look(stopped).ConfigureAwait(false) : null;
        c.Table(
            [
                "node", "process", "member", Column.Right("sees up"), "sees unreachable", "sees leader", Column.Right("uptime"),
                Column.Right("incarnation"), Column.Right("faults"),
            ],
            statuses.Select(s => s.Answer is { } answer
                ? new Cell[]
                {
                    Cell.Strong(s.Node.Name),
                    NodeSurvey.LifeOf(s.Node),
                    ClusterCommands.StatusCell(MembershipOf(answer, frame)),
                    answer.Members.Count(m => m.Status == "Up"),
                    Cell.Bad(string.Join(",", answer.Members.Where(m => !m.Reachable).Select(m => m.Node))),
                    answer.Leader,
                    Uptime.Text(TimeSpan.FromSeconds(answer.UptimeSeconds)),
                    answer.Incarnation,
                    answer.FaultPlanVersion,
                }
                : [Cell.Strong(s.Node.Name), NodeSurvey.LifeOf(s.Node), Cell.Dim("no answer"), "", "", "", "", "", ""]));
        foreach (var sentence in frame?.Explanation.Where(sentence => sentence.Topic == AkkaTopic.BlockedJoin) ?? [])
        {
            c.Line(sentence.Text, Tone.Warn);
        }
    }

    private async Task Leader(CommandContext c, CancellationToken stopped)
    {
        var leaders = await survey.Leaders(stopped).ConfigureAwait(false);
        foreach (var (scenario, leader) in leaders)
        {
            c.Say(leader is null
                ? Cell.Warn($"{scenario} has no leader now")
                : Cell.Good($"{leader.Node} leads {scenario} in term {leader.Term}"));
        }

        var views = await survey.Statuses(stopped).ConfigureAwait(false);
        foreach (var view in views.Where(v => v.Answer is not null).GroupBy(v => v.Answer!.Leader))
        {
            var believers = string.Join(", ", view.Select(v => v.Node.Name));
            c.Line($"Akka's cluster leader is {view.Key ?? "nobody"}, according to {believers}", Tone.Dim);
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
        var began = TraceRing.Now;
        var shown = 0L;
        try
        {
            while (true)
            {
                // The nodes keep their events, so these include the states that begin and end between two looks.
                var frame = await inspector.Look(limit.Token).ConfigureAwait(false);
                foreach (var told in inspector.EventsAfter(shown).Where(told => told.At >= began))
                {
                    ClusterCommands.ShowEvent(c, $"{DateTimeOffset.UnixEpoch.AddMicroseconds(told.At).ToLocalTime():HH:mm:ss.f}", told);
                    shown = told.Number;
                }

                await foreach (var (what, value) in Facts(frame, limit.Token).ConfigureAwait(false))
                {
                    if (!seen.TryGetValue(what, out var before) || before != value)
                    {
                        c.Line($"{DateTimeOffset.Now:HH:mm:ss.f}  {what}: {(before is null ? "" : $"{before} -> ")}{value}");
                        seen[what] = value;
                    }
                }
            }
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            // The time that the user gave is over.
        }
    }

    private async IAsyncEnumerable<(string What, string Value)> Facts(
        AkkaFrame frame, [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken stopped)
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
                yield return ($"{node.Name} member", MembershipOf(answer, frame));
                var unreachable = answer.Members.Where(m => !m.Reachable).Select(m => m.Node).ToList();
                yield return ($"{node.Name} does not reach", unreachable.Count == 0 ? "nobody" : string.Join(",", unreachable));
            }
        }
    }
}
