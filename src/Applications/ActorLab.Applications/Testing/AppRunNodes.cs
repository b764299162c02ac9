using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Applications;

/// <summary>The processes of an application, with the spare ones.</summary>
public sealed class AppRunNodes(
    Supervisor supervisor, NodeSurvey survey, NodeClient client, FaultPlans faults, ILogger log, AppNodes app, IEnumerable<string> spares)
    : ProcessRunNodes(supervisor, survey, client, faults), IAppHosts
{
    private Set<string> _idle = spares.ToSet();

    public Application Application => app.Application;

    public AgentReports Reports => app.Reports;

    public required int MinSize { get; init; }

    public IEnumerable<string> ServersOutside => Reports.ReachedOut;

    private DatabaseFaults? DatabaseFaults => app.Database?.Bridge.Faults;

    public override Task Begin(CancellationToken stopped) => Task.CompletedTask;

    public Task Launch(NodeId host, bool isOlder)
    {
        _idle = _idle.Remove(host.Name);
        return Strike(new FaultAction.Restart(host), CancellationToken.None);
    }

    public Task Retire(NodeId host, TimeSpan grace)
    {
        _idle = _idle.Add(host.Name);
        return Supervisor.Retire(host.Name, grace);
    }

    public NodeAnswer AskNow(NodeId host, NodeRequest request) => this.TryAsk(host, request, CancellationToken.None).Result;

    public void Tell(string clause) => log.Information("{Clause}", clause);

    public override Task<Seq<RunFinding>> Judge(CancellationToken stopped) =>
        Task.FromResult(Seq.Of(Mishaps.MaxBy(one => one.Verdict) ?? AppJudges.KeptRunning));

    public override Task Strike(FaultAction action, CancellationToken stopped)
    {
        if (action is FaultAction.RestartAll)
        {
            var wanted = Ids.Where(host => !_idle.Contains(host.Name) && !IsHeldBack(host));
            return Task.WhenAll(wanted.Select(host => Strike(new FaultAction.Restart(host), stopped)));
        }

        if (action is FaultAction.Restart { Node: var twin } && Orchestrator.PlaceOf(twin) is var place && place != twin)
        {
            return Task.WhenAll(FaultStriker.Disarm(Faults, place, stopped), base.Strike(action, stopped));
        }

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
