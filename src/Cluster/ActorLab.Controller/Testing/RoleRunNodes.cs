using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>The processes of a lab, with one scenario on them, as the runner sees them.</summary>
public sealed class RoleRunNodes(
    Supervisor supervisor, NodeSurvey survey, NodeClient client, FaultPlans faults, ScenarioBoard board, ILiveScenarios scenarios,
    ScenarioPlan first) : ProcessRunNodes(supervisor, survey, client, faults)
{
    private readonly bool _hasRoles = !board.Build(first).Placements.IsEmpty;

    /// <summary>The scenario, with the number of its run once that has begun.</summary>
    public ScenarioPlan Plan { get; private set; } = first;

    /// <summary>A scenario without roles is not started anew: its workload writes under names of its own.</summary>
    public override async Task Begin(CancellationToken stopped)
    {
        if (_hasRoles && board.Runs(Plan.Name))
        {
            board.Stop(Plan.Name);
        }

        if (!board.Runs(Plan.Name))
        {
            await scenarios.Start(Plan, stopped).ConfigureAwait(false);
        }

        Plan = board.PlanOf(Plan.Name);
    }

    public override async Task<Seq<RunFinding>> Judge(CancellationToken stopped)
    {
        var asked = TraceRing.Now;
        var roles = (await Survey.Statuses(stopped).ConfigureAwait(false)).SelectMany(one => one.Answer?.Roles ?? [])
            .Where(role => role.Scenario == Plan.Name).ToList();
        if (roles.FirstOrDefault(role => role.Halted || role.Broke is not null) is { } failed)
        {
            var sentence = $"{failed.Address} failed: {failed.HaltReason ?? failed.Broke}";
            Mishaps.Enqueue(new RunFinding(KeepRunning, Basis.Nodes, VerdictKind.Violated, sentence) { At = asked });
        }

        var gap = roles.Select(role => role.FeedGap).FirstOrDefault(one => one is not null);
        var findings = await scenarios.JudgeTurns(Plan, asked, gap, stopped).ConfigureAwait(false);
        return [.. findings, .. Mishaps.OrderByDescending(one => one.Verdict).Take(1)];
    }

    protected override bool IsReady(NodeStatus status) =>
        status.Scenarios.Any(Plan.Same) && status.Roles.All(role => role.Scenario != Plan.Name || role is { Running: true, Trouble: null });

    protected override async Task<NodeFacts> Look(NodeFacts facts, CancellationToken glance)
    {
        var leader = OrNull(Survey.Leader(Plan.Name, glance));
        var unheard = _hasRoles ? [] : await Task.WhenAll(facts.Running.Select(node => Unheard(node.Name, glance))).ConfigureAwait(false);
        return facts with
        {
            Leader = await leader.ConfigureAwait(false) is { } known ? new NodeId(known.Node) : null,
            Unheard = unheard.SelectMany(links => links).ToSet(),
        };
    }

    private async Task<IEnumerable<Link>> Unheard(string node, CancellationToken stopped) =>
        (await OrNull(Client.Links(node, stopped)!).ConfigureAwait(false) ?? [])
            .Where(link => !link.Reachable).Select(link => new Link(new NodeId(link.Peer), new NodeId(node)));
}
