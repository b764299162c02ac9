using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The processes of a lab, with one scenario on them, as the runner sees them.</summary>
/// <param name="lab">Whose processes.</param>
/// <param name="first">What <see cref="Begin"/> starts.</param>
internal sealed class LabRunNodes(RunningLab lab, ScenarioPlan first) : ProcessRunNodes(lab)
{
    private readonly bool _hasRoles = !lab.Parts.Board.Build(first).Placements.IsEmpty;

    /// <summary>The scenario, with the number of its run once that has begun.</summary>
    public ScenarioPlan Plan { get; private set; } = first;

    /// <summary>A scenario without roles is not started anew: its workload writes under names of its own.</summary>
    public override async Task Begin(CancellationToken stopped)
    {
        if (_hasRoles && Lab.Parts.Board.Runs(Plan.Name))
        {
            Lab.Parts.Board.Stop(Plan.Name);
        }

        if (!Lab.Parts.Board.Runs(Plan.Name))
        {
            await new ScenarioPalette(Lab.Parts.Survey, Lab.Parts.Nodes, Lab.Parts.Board, Lab.Parts.Log)
                .Start(Plan.Name, Plan.Parameters, fresh: true, new OutputWriter(_ => { }), stopped).ConfigureAwait(false);
        }

        Plan = Lab.Parts.Board.PlanOf(Plan.Name);
    }

    public override async Task<Seq<RunFinding>> Judge(CancellationToken stopped)
    {
        var asked = TraceRing.Now;
        var roles = (await Lab.Parts.Survey.Statuses(stopped).ConfigureAwait(false)).SelectMany(one => one.Answer?.Roles ?? []).Where(role => role.Scenario == Plan.Name).ToList();
        if (roles.FirstOrDefault(role => role.Halted || role.Broke is not null) is { } failed)
        {
            Mishaps.Enqueue(new RunFinding(KeepRunning, Basis.Nodes, RunVerdict.Broken, $"{failed.Address} failed: {failed.HaltReason ?? failed.Broke}") { At = asked });
        }

        await lab.Live.Judge.CatchUp(Plan.Name).WaitAsync(stopped).ConfigureAwait(false);
        var verdicts = lab.Live.Judge.Find(Plan)?.Verdicts(asked, roles.Select(role => role.FeedGap).FirstOrDefault(gap => gap is not null)) ?? [];
        return [.. verdicts.Select(FindingOf), .. Mishaps.OrderByDescending(one => one.Verdict).Take(1)];
    }

    protected override bool IsReady(NodeStatus status) =>
        status.Scenarios.Any(Plan.Same) && status.Roles.All(role => role.Scenario != Plan.Name || role is { Running: true, Trouble: null });

    protected override async Task<NodeFacts> Look(NodeFacts facts, CancellationToken glance)
    {
        var leader = OrNull(Lab.Parts.Survey.Leader(Plan.Name, glance));
        var unheard = _hasRoles ? [] : await Task.WhenAll(facts.Running.Select(node => Unheard(node.Name, glance))).ConfigureAwait(false);
        return facts with
        {
            Leader = await leader.ConfigureAwait(false) is { } known ? new NodeId(known.Node) : null,
            Unheard = unheard.SelectMany(links => links).ToSet(),
        };
    }

    private static RunFinding FindingOf(LiveVerdict verdict) => new(
        verdict.Name == Recovery.Name ? $"{verdict.Name} (the property)" : verdict.Name,
        Basis.Turns,
        verdict.Verdict,
        verdict.Sentence)
    {
        At = verdict.Verdict == RunVerdict.Broken ? verdict.At : null,
    };

    private async Task<IEnumerable<Link>> Unheard(string node, CancellationToken stopped) =>
        (await OrNull(Lab.Parts.Nodes.Links(node, stopped)!).ConfigureAwait(false) ?? [])
            .Where(link => !link.Reachable).Select(link => new Link(new NodeId(link.Peer), new NodeId(node)));
}
