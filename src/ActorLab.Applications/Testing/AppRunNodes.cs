using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>The processes of an application, as the runner sees them.</summary>
internal sealed class AppRunNodes(LabParts lab, AppNodes app) : ProcessRunNodes(lab)
{
    private DatabaseFaults? DatabaseFaults => app.Database?.Bridge.Faults;

    public override Task Begin(CancellationToken stopped) => AppWorkload.WarmUp(app.Application, this, stopped);

    public override Task<Seq<RunFinding>> Judge(CancellationToken stopped) => Task.FromResult(Seq.Of(
        app.Reports.SingleInstanceJudge.Judge(),
        Mishaps.MaxBy(one => one.Verdict) ?? AppJudges.KeptRunning));

    public override Task Strike(FaultAction action, CancellationToken stopped)
    {
        if (action is not FaultAction.Database fault)
        {
            return base.Strike(action, stopped);
        }

        app.Database!.Bridge.Strike(fault);
        return Task.CompletedTask;
    }

    public override Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped)
    {
        DatabaseFaults?.Clear();
        return base.TakeBack(stopped);
    }

    public override async Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped)
    {
        var answer = await base.Ask(node, request, stopped).ConfigureAwait(false);
        if (answer.Status == NodeAnswer.Done)
        {
            DatabaseFaults?.NoteServing(node.Name);
        }

        return answer;
    }

    protected override bool IsReady(NodeStatus status) => status.ClusterStatus == "Up" && status.Roles.All(role => role.Running);

    protected override Task<NodeFacts> Look(NodeFacts facts, CancellationToken glance)
    {
        var kills = app.Reports.Kills.ToMap(pair => NodeFacts.KillsOf(new NodeId(pair.Key)), pair => pair.Value);
        return Task.FromResult(facts with { Hits = DatabaseFaults?.AddHits(kills) ?? kills });
    }

    protected override bool IsExcused(UnexpectedEnd end) => DatabaseFaults?.HaveSpoiledStartOf(end.Node) == true;

    protected override string ReasonOf(UnexpectedEnd end) =>
        app.Output.TroubleOf(end.Node) is { } trouble ? $". {trouble}" : base.ReasonOf(end);
}
