using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// An application as the runner sees it: a fixed set of places, behind which an <see cref="Orchestrator"/> changes the hosts.
/// </summary>
/// <remarks>
/// If every new node had a new name, shrinking one deployment away would change what later faults strike. So a place's two hosts take
/// turns. That leaves out simultaneous joins, a partition between a node and its successor, and a third address.
/// </remarks>
internal sealed class DeployedNodes : IRunNodes, IAsyncDisposable
{
    public const string FreshJoins = "A Fresh Node Joins";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1), AskLimit = TimeSpan.FromSeconds(20);

    private readonly CancellationTokenSource _over = new();
    private readonly IAppHosts _hosts;
    private readonly Orchestrator _orchestrator;
    private readonly UpgradeJudge? _upgrade;
    private readonly TimeSpan _patience;
    private readonly Task _operator;
    private Task _deployments = Task.CompletedTask;

    /// <param name="hosts">Its first nodes are up.</param>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    /// <param name="recovery">See <see cref="Run.RecoversWithin"/>.</param>
    public DeployedNodes(IAppHosts hosts, TimeSpan patience, TimeSpan recovery)
    {
        _hosts = hosts;
        _patience = patience;
        _orchestrator = new Orchestrator(hosts, recovery + AskLimit);
        _upgrade = Application.Older is null ? null : new UpgradeJudge(Reports);
        Recovery = recovery;
        Ids = NodeId.Range(Application.Nodes.Count).ToSet();
        Scenario = new ScenarioPlayer(this, Application.Demands);
        Deployment = new DeploymentWatch(Application);
        _operator = Application.HasCluster ? RestartStuck(_over.Token) : Task.CompletedTask;
    }

    /// <summary>Told what the nodes' checks have said, each time that the runner asks them.</summary>
    public event Action<Seq<RunFinding>>? Judged;

    public Application Application => _hosts.Application;

    public AgentReports Reports => _hosts.Reports;

    /// <inheritdoc cref="IAppHosts.ServersOutside"/>
    public IEnumerable<string> ServersOutside => _hosts.ServersOutside;

    public Set<NodeId> Ids { get; }

    public TimeSpan Recovery { get; }

    public ScenarioPlayer Scenario { get; }

    public DeploymentWatch Deployment { get; }

    /// <summary>Decides how the cluster forms.</summary>
    public long Seed { get; set; }

    /// <summary>Whether the run has no fault but planned deployments, so that their cost is measured.</summary>
    public bool IsCalm { get; set; }

    /// <summary>Those that the program had before its first request. They are looked for only if it has final checks.</summary>
    public IReadOnlyList<PendingTimer> BackgroundTimers { get; private set; } = [];

    public async Task Begin(CancellationToken stopped)
    {
        var workload = new AppWorkload(Application);
        if (workload.HasFinalChecks)
        {
            BackgroundTimers = await WorkInFlight.FindBackground(this, workload, stopped).ConfigureAwait(false);
        }

        await Scenario.SetUp(workload.Clients[0].Node, stopped).ConfigureAwait(false);
        var first = new NodeRequest("operations", new OperationOrder(OperationRunner.Membership, "member", "", 0, AskLimit), AskLimit);
        foreach (var place in Application.Demands.Claims.Length > 0 ? Ids : [])
        {
            await this.TryAsk(place, first, stopped).ConfigureAwait(false); // from then on, it tries the claims
        }

        await AppWorkload.WarmUp(Application, this, stopped).ConfigureAwait(false);
        await _hosts.Begin(stopped).ConfigureAwait(false);
    }

    public async Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped)
    {
        if (request.Body is OperationOrder { Workload: OperationRunner.Membership } order)
        {
            request = request with { Body = order with { Members = [.. _orchestrator.Wanted.Select(host => host.Name)] } };
        }

        var counts = IsCalm && !_deployments.IsCompleted && request.Body is OperationOrder { Workload: not OperationRunner.Membership };
        NodeAnswer? answer = null;
        try
        {
            return answer = await _hosts.Ask(_orchestrator.ServerOf(node), request, stopped).ConfigureAwait(false);
        }
        finally
        {
            if (counts && !stopped.IsCancellationRequested)
            {
                Deployment.Count(isLost: answer is null or { Outcome: Outcome.Unknown });
            }
        }
    }

    /// <exception cref="CommandFailed">The node is silent, or the model throws.</exception>
    public ModelAnswer AskModel(ModelQuery step)
    {
        var answer = _hosts.AskNow(_orchestrator.ServerOf(Ids[0]), new("model", step, AskLimit));
        return answer.Status == NodeAnswer.Done ? AgentJson.Read<ModelAnswer>($"{answer.Body}") : throw new CommandFailed(answer.Sentence);
    }

    public Task<bool?> IsReady(NodeId node, CancellationToken stopped) => _hosts.IsReady(_orchestrator.ServerOf(node), stopped);

    public async Task<NodeFacts> Look(TimeSpan limit, CancellationToken stopped)
    {
        var facts = await _hosts.Look(limit, stopped).ConfigureAwait(false);
        return facts with
        {
            Running = _orchestrator.Wanted.Where(facts.Running.Contains).Select(Orchestrator.PlaceOf).ToSet(),
            Hits = facts.Hits.Set(NodeFacts.Deployed, _orchestrator.Changes),
        };
    }

    public async Task<Seq<RunFinding>> Judge(CancellationToken stopped)
    {
        var judges = Reports.Judges;
        List<RunFinding> findings =
        [
            .. Application.HasCluster ? judges.JudgeCluster(TraceRing.Now) : [],
            .. await _hosts.Judge(stopped).ConfigureAwait(false),
            .. judges.JudgeClaims(Application.Demands.Claims),
            .. _deployments.IsCompleted ? Deployment.Judge() : [],
            .. Application.Demands.Scenario.Length > 0 ? Seq.Of(Scenario.Finding) : [],
            .. _upgrade is null ? [] : Seq.Of(_upgrade.Finding),
        ];
        if (Application.Request.FailsOnAkkaGaps && judges.Gaps is [var gap, ..])
        {
            findings.Add(new(AkkaGaps.Name, Basis.Actors, VerdictKind.Violated, gap.Sentence) { At = gap.At, Actor = gap.Actor });
        }

        Judged?.Invoke([.. findings]);
        return [.. findings];
    }

    public Task Strike(FaultAction action, CancellationToken stopped)
    {
        Reports.Judges.IsDisturbed |= !FaultSpans.IsRepair(action) && !DeploymentWatch.IsPlanned(action);
        var hosts = _orchestrator.Wanted.Where(host => Orchestrator.PlaceOf(host) == (action as IOfNode)?.Node).ToList();
        IEnumerable<FaultAction> onHosts = action switch
        {
            FaultAction.Crash crash => hosts.Take(1).Select(host => crash with { Node = host }),
            FaultAction.HostFault { Trouble: not HostTrouble.Resets } fault => hosts.Take(1).Select(host => fault with { Node = host }),
            FaultAction.Stop => hosts.Take(1).Select(host => new FaultAction.Stop(host)),
            FaultAction.Pause => hosts.Take(1).Select(host => new FaultAction.Pause(host)),
            FaultAction.Restart => hosts.Select(host => new FaultAction.Restart(host)),
            FaultAction.Resume resume =>
                _hosts.Ids.Where(host => Orchestrator.PlaceOf(host) == resume.Node).Select(host => new FaultAction.Resume(host)),
            _ => [action],
        };
        return action is FaultAction.Deploy deploy
            ? Deploy(deploy, stopped)
            : Task.WhenAll(onHosts.Select(one => _hosts.Strike(one, stopped)));
    }

    public Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped) => _hosts.TakeBack(stopped);

    /// <inheritdoc cref="Run.Finish"/>
    public async Task Finish(CancellationToken stopped)
    {
        if (!_deployments.IsCompleted)
        {
            await _hosts.Strike(new FaultAction.RestartAll(), stopped).ConfigureAwait(false);
        }

        await _deployments.WaitAsync(stopped).ConfigureAwait(false);
    }

    /// <summary>A cluster can serve all its clients, and still be unable to admit a member.</summary>
    public async Task<Seq<RunFinding>> TryFreshNode(CancellationToken stopped)
    {
        if (Ids.Where(_orchestrator.IsReplaceable).ToList() is not [var place, ..])
        {
            return [];
        }

        var joining = _orchestrator.Take(new(DeployStep.ScaleUp, place), stopped);
        await ((Task)joining).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var host = _orchestrator.Wanted[^1];
        var (verdict, sentence) = joining.IsCanceled ? (VerdictKind.Undecided, "The run was interrupted.")
            : await joining.ConfigureAwait(false) ? (VerdictKind.Holds, $"{host} joined after the faults.")
            : (VerdictKind.Violated, $"{host} was started after the faults, and did not come up.");
        var meanwhile = await Judge(CancellationToken.None).ConfigureAwait(false);
        return [.. meanwhile.Where(one => one.Verdict == VerdictKind.Violated), new(FreshJoins, Basis.Nodes, verdict, sentence)];
    }

    public async ValueTask DisposeAsync()
    {
        await _over.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_operator, _deployments).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _over.Dispose();
    }

    /// <summary>Only the forming is waited for. Other faults strike while a deployment goes on.</summary>
    private Task Deploy(FaultAction.Deploy deploy, CancellationToken stopped)
    {
        if (deploy.Step == DeployStep.Form)
        {
            _hosts.Tell(FaultWords.Of(deploy));
            return _orchestrator.Form(deploy.Node, Seed, _patience, stopped);
        }

        _deployments = After(_deployments, _over.Token);
        return Task.CompletedTask;

        async Task After(Task earlier, CancellationToken over)
        {
            await earlier.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            _hosts.Tell(FaultWords.Of(deploy));
            var change = _orchestrator.Take(deploy, over);
            await (IsCalm ? Deployment.Watch(this, change, Recovery, over) : Task.CompletedTask).ConfigureAwait(false);
            if (await change.ConfigureAwait(false) && deploy.Step is DeployStep.Upgrade or DeployStep.RollBack)
            {
                await _upgrade!.ReadAll(this, deploy.Step, over).ConfigureAwait(false);
            }
        }
    }

    /// <summary>So the rest of the run is still judged after a known gap.</summary>
    private async Task RestartStuck(CancellationToken over)
    {
        while (true)
        {
            await Task.Delay(Second, over).ConfigureAwait(false);
            foreach (var (name, _) in Reports.Judges.TakeStuck(_patience, TraceRing.Now))
            {
                var host = new NodeId(name);
                _hosts.Tell($"{host} is stuck in a known gap of Akka");
                await _hosts.Strike(new FaultAction.Crash(host), over).ConfigureAwait(false);
                await (_orchestrator.Wanted.Contains(host) ? _hosts.Strike(new FaultAction.Restart(host), over) : Task.CompletedTask)
                    .ConfigureAwait(false);
            }
        }
    }
}
