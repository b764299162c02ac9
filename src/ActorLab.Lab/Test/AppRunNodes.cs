using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The processes of an application, as the runner sees them.</summary>
internal sealed class AppRunNodes(RunningLab lab, AppNodes app) : LabProcesses(lab)
{
    public override Task Begin(CancellationToken stopped) => AppWorkload.WarmUp(app.Application, this, stopped);

    public override Task<Seq<RunFinding>> Judge(CancellationToken stopped) => Task.FromResult(Seq.Of(
        app.Reports.Residences.Judge(),
        Mishaps.MaxBy(one => one.Verdict) ?? AppJudges.KeptRunning));

    protected override bool IsReady(NodeStatus status) => status.ClusterStatus == "Up" && status.Roles.All(role => role.Running);

    protected override Task<NodeFacts> Look(NodeFacts facts, CancellationToken glance) =>
        Task.FromResult(facts with { Hits = app.Reports.Kills.ToMap(pair => NodeFacts.KillsOf(new NodeId(pair.Key)), pair => pair.Value) });

    protected override string ReasonOf(UnexpectedEnd end) =>
        app.Output.TroubleOf(end.Node) is { } trouble ? $". {trouble}" : base.ReasonOf(end);
}
