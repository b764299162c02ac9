using System.Runtime.CompilerServices;
using System.Text.Json;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Lab;

/// <summary>What the live page shows of roles: each scenario's state on each node, its messages, and its verdicts.</summary>
internal sealed class RoleFrame(ScenarioBoard board, LabTime time, LiveActors actors, LiveLab live) : FrameSource
{
    private readonly ConditionalWeakTable<ScenarioPlan, Scenario> _scenarios = [];
    private readonly ConditionalWeakTable<ScenarioPlan, Cached<ScenarioTraits>> _traits = [];

    public override bool HasTurns => true;

    public override Frame Complete(Frame frame, IReadOnlyList<NodeWatch> nodes, OutputWriter news) =>
        frame with { Scenarios = [.. board.Current.Scenarios.Select(plan => Of(plan, nodes, frame))] };

    public override Task<ActorDetails> Inspect(string? scenario, string actor, CancellationToken stopped) =>
        actors.Inspect(scenario, actor, stopped);

    public override Task<Picture> Draw(ScenarioPlan plan, string? property, CancellationToken stopped) =>
        live.Pictures.Of(plan, property, stopped);

    private ScenarioFrame Of(ScenarioPlan plan, IReadOnlyList<NodeWatch> nodes, Frame frame)
    {
        var now = frame.Now;
        var form = AlgorithmIndex.Catalogue.Find(plan.Name);
        var parts = new List<PartFrame>();
        foreach (var node in nodes)
        {
            if (node.Of(plan) is not { } seen)
            {
                continue;
            }

            var activity = node.IsFresh ? seen.Activity : RecentActivity.None;
            parts.Add(new PartFrame(node.Node, seen.Caption, seen.Leads, seen.Trouble, [.. seen.Rows?.Select(FrameParts.ToFrame) ?? []])
            {
                Actors = seen.Actors?.Deserialize<ActorFrame[]>(NodeJson.Options),
                Sent = activity.Sent,
                Messages = [.. activity.Messages.Select(FrameParts.ToFrame)],
                Highlights = [.. activity.Highlights],
                Tallies = [.. seen.Tallies],
                IsTraitor = seen.IsTraitor,
            });
            live.Operations.Add(plan.Name, node.Node, activity, now);
            foreach (var highlight in activity.Highlights)
            {
                live.Events.Add(now, plan.Name, node.Node, highlight);
            }
        }

        var gap = nodes.Select(node => node.Of(plan)?.Gap).FirstOrDefault(reason => reason is not null);
        var (operations, periods) = live.Operations.Read(plan.Name, now);
        var scenario = _scenarios.GetValue(plan, board.Build);
        var soFar = gap is null ? SoFar(plan, frame) : null;
        return new ScenarioFrame(
            plan.Name, plan.Parameters, form.Summary, form.Live.Legend, form.Leading is not null,
            [.. parts], live.Verdicts(plan, now, gap)?.Select(verdict => verdict.ToFrame()).ToArray())
        {
            SuggestedRate = live.Loads.CanLoad(plan) ? form.Live.Rate : null,
            Load = live.Loads.Of(plan.Name),
            Operations = [.. operations],
            Periods = [.. periods.Select(FrameParts.ToFrame)],
            Traits = _traits.GetValue(plan, _ => TraitsOf(plan, scenario, form.Live)),
            Time = time.Of(plan)?.State.ToFrame(),
            Figures = soFar is null || scenario.Illustration.Figures is null ? null : scenario.Illustration.Draw(soFar),
            Stage = Staging.Of(scenario, soFar),
        };
    }

    /// <summary>From the turns that the judge follows. Once it has missed some, the states that it knows are stale.</summary>
    private RunSoFar? SoFar(ScenarioPlan plan, Frame frame)
    {
        var down = frame.Nodes.Where(node => node.Life == NodeState.Down).Select(node => new NodeId(node.Name)).ToSet();
        var cuts = frame.Cuts.Select(cut => cut.Split('>')).Select(ends => new Link(new NodeId(ends[0]), new NodeId(ends[1]))).ToSet();
        return live.Judge.Find(plan) is { HasGap: false } watch
            && watch.Recent.States().Count == watch.Scenario.Placements.Count
            ? watch.Recent.SoFar(down, cuts)
            : null;
    }

    private ScenarioTraits TraitsOf(ScenarioPlan plan, Scenario scenario, LiveForm form) => ScenarioTraits.Of(scenario) with
    {
        Setting = form.Setting(board.RequestOf(plan.Parameters)),
        KeepsRealTime = LabTime.WhyNot(scenario),
        LoadDelay = (long)form.LoadDelay.TotalMilliseconds,
    };
}
