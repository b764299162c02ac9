using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The processes of an application, as the runner sees them.</summary>
internal sealed class AppRunNodes(LabContext lab, AppNodes app) : LabProcesses(lab)
{
    private static readonly TimeSpan WarmUpLimit = TimeSpan.FromSeconds(20);

    /// <summary>Reads every key once, for a while, so that the first faults meet an application that serves. Nobody judges these.</summary>
    public override async Task Begin(CancellationToken stopped)
    {
        var workload = new AppWorkload(app.Application);
        var clients = new RunClients(Ask, workload, 0) { KeepsHistory = false };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        limit.CancelAfter(WarmUpLimit);
        do
        {
            await Task.WhenAll(workload.Reads(isFinal: false).Select(call => clients.Send(call, limit.Token))).ConfigureAwait(false);
            await Task.Delay(200, stopped).ConfigureAwait(false);
        }
        while (workload.Silent.Count > 0 && !limit.IsCancellationRequested);
    }

    public override Task<Seq<RunFinding>> Judge(CancellationToken stopped) => Task.FromResult(Seq.Of(
        app.Reports.Residences.Judge(),
        Mishaps.MaxBy(one => one.Verdict) ?? new RunFinding(KeepRunning, Basis.Nodes, RunVerdict.Holds, "No process ended by itself.")));

    protected override bool IsReady(NodeStatus status) => status.ClusterStatus == "Up" && status.Roles.All(role => role.Running);

    protected override Task<NodeFacts> Look(NodeFacts facts, CancellationToken glance) =>
        Task.FromResult(facts with { Hits = app.Reports.Kills.ToMap(pair => NodeFacts.KillsOf(new NodeId(pair.Key)), pair => pair.Value) });

    protected override string ReasonOf(UnexpectedEnd end) =>
        app.Reports.TroubleOf(end.Node) is { } trouble ? $". {trouble}" : base.ReasonOf(end);
}
