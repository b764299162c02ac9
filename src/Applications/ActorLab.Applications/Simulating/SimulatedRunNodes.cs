using ActorLab.Agent;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Simulated processes as the runner sees them. The runner itself runs inside the simulation, so in virtual time.</summary>
internal sealed partial class SimulatedRunNodes : IAppHosts
{
    private readonly World _world = World.Current;
    private readonly SimulatedCluster _cluster;
    private readonly Dictionary<NodeId, FaultAction.Clock> _clocks = [];
    private readonly SortedDictionary<string, long> _hits = new(StringComparer.Ordinal);
    private readonly Dictionary<(SimulatedNode Process, string Rule, string To), long> _agentHits = [];
    private readonly string[] _names;
    private FaultPlan _plan = FaultPlan.None;
    private Dice _dice = World.Current.DiceFor(DiceStream.LinkRules);
    private FaultAction? _lastCut;

    public SimulatedRunNodes(SimulatedCluster cluster)
    {
        _cluster = cluster;
        _names = cluster.Application.Hosts();
        cluster.FaultsFor = node => ForAgent(AgentPlan.For(node.Name, _names, _plan));
        SlowServersWithNodes();
        cluster.Starting += node => Skew(_clocks.GetValueOrDefault(new NodeId(Twins.PlaceOf(node.Name))), node);
    }

    /// <summary>The application serves, and the storm's clock starts.</summary>
    public event Action? Began;

    /// <summary>Told each fault and each repair.</summary>
    public event Action<FaultAction>? Struck;

    /// <summary>The hosts that have been started so far.</summary>
    public Set<NodeId> Ids => _cluster.Nodes.Select(node => new NodeId(node.Name)).ToSet();

    public Application Application => _cluster.Application;

    public AgentReports Reports => _cluster.Reports;

    public FaultPlan Faults => _plan;

    public int MinSize => _cluster.MinSize;

    public IEnumerable<string> ServersOutside => _cluster.Network.Missing.Select(one => one.Address);

    private DatabaseFaults? DatabaseFaults => _cluster.Database?.Bridge.Faults;

    public Task Begin(CancellationToken stopped)
    {
        Began?.Invoke();
        return Task.CompletedTask;
    }

    public Task Launch(NodeId host, bool isOlder)
    {
        _cluster.Start(host, isOlder ? Application.Older : Application);
        return Task.CompletedTask;
    }

    public async Task Retire(NodeId host, TimeSpan grace)
    {
        var node = _cluster[host];
        node.IsRetired = true;
        _cluster.Discovery.Set(host.Name, isListed: false);
        _cluster.Recording.Strikes(grace > TimeSpan.Zero && !node.Process.IsDead ? new FaultAction.Stop(host) : null);
        await node.Stop(grace).ConfigureAwait(false);
        _cluster.RemoveReplaced();
    }

    public NodeAnswer AskNow(NodeId host, NodeRequest request) => _cluster[host].AskNow("POST", request.Path, request.Body);

    public void Tell(string clause) => _cluster.Recording.Note("", TraceKind.Fault, clause);

    public Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped) => _cluster[node].Ask(request, stopped);

    public Task<bool?> IsReady(NodeId node, CancellationToken stopped) =>
        Task.FromResult(_cluster[node].Status() is (not null and var member, var hasStarted) ? member == "Up" && hasStarted : (bool?)null);

    public Task<NodeFacts> Look(TimeSpan limit, CancellationToken stopped)
    {
        var hits = _hits.ToMap(pair => pair.Key, pair => pair.Value)
            .Set(NodeFacts.Cuts, _cluster.Network.Routes.Sum(route => route.Stalled))
            .Set(NodeFacts.OfPlugin(PluginTrouble.StaleDiscovery), _cluster.Discovery.Struck);
        foreach (var id in Ids)
        {
            var node = _cluster[id];
            foreach (var rule in node.Peek("GET", "faults")?["rules"]!.AsArray() ?? [])
            {
                _agentHits[(node, (string)rule!["rule"]!, (string)rule["to"]!)] = (long)rule["hit"]!;
            }

            hits = hits.Set(NodeFacts.KillsOf(id), _cluster.Reports.Kills.FindOr(id.Name, 0));
        }

        // A process counts from 0, and the counts of all its lives are wanted.
        foreach (var ((_, rule, _), count) in _agentHits)
        {
            hits = hits.Set(rule, hits.FindOr(rule, 0) + count);
        }

        foreach (var (host, service) in _cluster.Services)
        {
            hits = hits.Set(NodeFacts.ServiceAt(host), service.Struck + _cluster.Network.HostNamed(host).Refused);
        }

        hits = AddHitsOfHosts(DatabaseFaults?.AddHits(hits) ?? hits);
        return Task.FromResult(new NodeFacts(Ids.Where(node => _cluster[node].IsRunning).ToSet(), null, hits));
    }

    public Task<Seq<RunFinding>> Judge(CancellationToken stopped) => Task.FromResult(Seq.Of(_cluster.Mishap ?? AppJudges.KeptRunning));

    public Task Strike(FaultAction action, CancellationToken stopped)
    {
        var changesNothing = (action is FaultAction.Heal && _lastCut is (null or FaultAction.Heal))
            || (action is FaultAction.Resume resumed && _cluster[resumed.Node].Process.Held is null);
        _cluster.Recording.Strikes(changesNothing ? null : action);
        Struck?.Invoke(action);
        switch (action)
        {
            case FaultAction.Crash crash:
                _cluster[crash.Node].Kill();
                break;
            case FaultAction.PowerCut:
                foreach (var id in Ids)
                {
                    _cluster[id].Kill();
                }

                break;
            case FaultAction.Stop stop when _cluster[stop.Node] is { IsRunning: true, IsOrdered: false } stopping:
                _ = stopping.Stop(Application.StopLimit);
                break;
            case FaultAction.Restart { Node: var node }:
                Change(_plan.WithoutCrashAtWrite(Orchestrator.PlaceOf(node)));
                _ = Restart(node);
                break;
            case FaultAction.RestartAll:
                _cluster.StartAll();
                break;
            case FaultAction.Pause pause when _cluster[pause.Node].IsRunning:
                _cluster[pause.Node].Process.Pause();
                break;
            case FaultAction.Resume resume:
                _cluster[resume.Node].Process.Resume();
                break;
            case FaultAction.Clock clock:
                _clocks[clock.Node] = clock;
                foreach (var twin in _cluster.Nodes.Where(node => Twins.PlaceOf(node.Name) == clock.Node.Name))
                {
                    Skew(clock, twin);
                }

                break;
            case FaultAction.Flap flap:
                _ = Flap(flap);
                break;
            case FaultAction.Database database:
                _cluster.Database!.Strike(database);
                break;
            case FaultAction.Service service:
                SetHealth(service);
                break;
            case FaultAction.HostFault host:
                StrikeHost(host);
                _cluster.ExcuseTroubledStarts();
                break;
            case FaultAction.RedisFault redis:
                _cluster.Redis!.Strike(redis);
                _cluster.ExcuseTroubledStarts();
                break;
            default:
                _lastCut = action is FaultAction.Cut or FaultAction.Heal ? action : _lastCut;
                Change(With(action));
                break;
        }

        return Task.CompletedTask;
    }

    /// <summary>Clocks stay as they are: a jump back would be a fault of its own.</summary>
    public Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped)
    {
        _cluster.Recording.Heals(_plan != FaultPlan.None with { Version = _plan.Version }
            || _cluster.Nodes.Any(node => !node.IsRunning && !node.IsRetired) || DatabaseFaults?.AreInForce == true
            || _cluster.Redis?.HasTrouble == true);
        FaultAction[] repairs = [new FaultAction.Heal(), new FaultAction.SetLinks([]), .. _plan.JournalRepairs()];
        foreach (var repair in repairs.Concat(Ids.Select(node => new FaultAction.Resume(node))))
        {
            Struck?.Invoke(repair);
        }

        HealHosts();
        DatabaseFaults?.Clear();
        _lastCut = null;
        Change(FaultPlan.None);
        foreach (var host in _cluster.Services.Keys)
        {
            SetHealth(new FaultAction.Service(host));
        }

        foreach (var node in _cluster.Nodes.ToList())
        {
            node.Process.Resume();
        }

        foreach (var stopping in Ids.Where(node => _cluster[node] is { IsOrdered: true, Process.IsDead: false }).ToList())
        {
            _ = Restart(stopping);
        }

        return Task.FromResult<IReadOnlyList<string>>([.. _cluster.Nodes.Where(node => node.Process.IsDead).Select(node => node.Name)]);
    }

    private static void Skew(FaultAction.Clock? clock, SimulatedNode node)
    {
        if (clock is not null)
        {
            node.Process.Skew(clock.Offset, clock.DriftPerSecond);
        }
    }

    /// <summary>A node that is still stopping starts when it is done.</summary>
    private async Task Restart(NodeId node)
    {
        await (_cluster[node].IsOrdered ? _cluster[node].Ended : Task.CompletedTask).ConfigureAwait(false);
        if (!_cluster[node].IsRetired)
        {
            _cluster.Start(node);
        }
    }
}
