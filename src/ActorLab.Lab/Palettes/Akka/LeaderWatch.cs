using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Reports changes of leader that nobody asked for, and the fault that explains each.</summary>
internal sealed class LeaderWatch(Supervisor supervisor, NodeSurvey survey, ScenarioBoard board, FaultPlans faults)
{
    /// <summary>A fault can cause an election after its end: links reconnect slowly, and a node may return with a higher term.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    public Command Command => new("watch", "Reports each unrequested change of leader and its cause, as the prompt does.")
    {
        Example = "cluster watch",
        TimeLimit = TimeSpan.FromHours(1),
        RunsAtPrompt = true,
        Handler = Watch,
    };

    /// <summary>The fault that by itself costs a leader its majority; null if there is none.</summary>
    internal static string? FaultOf(NodeInfo leader, Set<NodeId> nodes, FaultPlan faults)
    {
        var id = new NodeId(leader.Name);
        var cut = nodes.Where(other => faults.IsCut(id, other) || faults.IsCut(other, id)).ToList();
        return leader.Life is NodeLife.Stopped or NodeLife.Failed ? $"{id} went down"
            : leader.Life == NodeLife.Paused ? $"{id} was paused"
            : leader.Life == NodeLife.Unreachable ? $"the machine of {id} stopped answering"
            : cut.Count * 2 >= nodes.Count ? $"{id} was cut off from {string.Join(", ", cut)}"
            : null;
    }

    /// <summary>Explains a change of leader by a recent fault. Only if there was none is the machine suspected.</summary>
    /// <param name="node">The old leader.</param>
    /// <param name="struck">All faults so far.</param>
    /// <param name="now">See <see cref="TraceRing.Now"/>.</param>
    internal static string Guess(string node, IReadOnlyList<DatedFault> struck, long now)
    {
        var last = FaultRecord.InForceFrom(struck, now - (long)Aftermath.TotalMicroseconds)
            .Where(dated => dated.Trouble is not null).MaxBy(dated => dated.EndedAt ?? long.MinValue);
        var fault = last?.Action switch
        {
            FaultAction.Cut or FaultAction.Flap => "a partition",
            FaultAction.SetLinks or FaultAction.Messages => "a fault of the links",
            _ => $"a fault ({last?.Trouble})",
        };
        return $"{node} was not heard in time; " + last switch
        {
            null => "there was no recent fault, so the machine may be busy",
            { EndedAt: { } end } => $"{fault} ended {Math.Max(1, (int)TimeSpan.FromMicroseconds(now - end).TotalSeconds)} s ago",
            _ => $"{fault} is in force",
        };
    }

    private async Task Watch(CommandContext c, CancellationToken stopped)
    {
        var seen = new Dictionary<string, Tenure>();
        while (true)
        {
            var leaders = await survey.Leaders(stopped).ConfigureAwait(false);
            var next = new Dictionary<string, Tenure>();
            foreach (var (scenario, leader) in leaders)
            {
                var run = board.Current.Scenarios.FirstOrDefault(plan => plan.Name == scenario)?.Run;
                var before = seen.GetValueOrDefault(scenario) is { } known && known.Run == run ? known : null;
                if (leader is null || leader.Term < before?.Leader.Term)
                {
                    if (before is not null) // keep the cause: it may be repaired before anybody is elected
                    {
                        next[scenario] = before with { Cause = before.Cause ?? CauseOf(before) };
                    }

                    continue;
                }

                if (before is not null && before.Leader.Node != leader.Node
                    && (before.Cause ?? CauseOf(before) ?? Guess(scenario, before.Leader.Node)) is { } cause)
                {
                    c.Line($"{scenario}: {leader.Node} is the new leader (term {leader.Term}) because {cause}", Tone.Warn);
                }

                next[scenario] = new Tenure(leader, run, supervisor[leader.Node].Starts);
            }

            seen = next;
            await Task.Delay(Pause, stopped).ConfigureAwait(false);
        }
    }

    private string? CauseOf(Tenure tenure)
    {
        var node = supervisor[tenure.Leader.Node];
        return node.Starts != tenure.Starts ? $"{node.Name} was restarted"
            : FaultOf(node, survey.Ids, faults.Current)
            ?? (survey.Running.Count * 2 <= survey.Ids.Count ? $"{node.Name} lost its majority" : null);
    }

    /// <summary>For a change that no fault explains; null if a user asked for it.</summary>
    private string? Guess(string scenario, string node) =>
        survey.KnownLeaders.IsChangeExpected(scenario) ? null
        : faults.Current is { Cuts.IsEmpty: true, Links.IsEmpty: true, Messages.IsEmpty: true }
            ? Guess(node, supervisor.Record.All, TraceRing.Now)
        : $"{node} was not heard in time; partitions or link rules are in force (fault show)";

    private sealed record Tenure(LeaderInTerm Leader, long? Run, int Starts, string? Cause = null);
}
