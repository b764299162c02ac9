using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Simulated processes as the runner sees them. The runner itself runs inside the simulation, so in virtual time.</summary>
internal sealed class SimulatedRunNodes : IRunNodes
{
    private readonly World _world = World.Current;
    private readonly SimulatedCluster _cluster;
    private readonly Dictionary<NodeId, FaultAction.Clock> _clocks = [];
    private readonly SortedDictionary<string, long> _hits = new(StringComparer.Ordinal);
    private readonly Dictionary<(SimulatedNode Process, string Rule, string To), long> _agentHits = [];
    private readonly string[] _names;
    private FaultPlan _plan = FaultPlan.None;
    private Dice _dice = World.Current.DiceFor(4);
    private FaultAction? _lastCut;

    public SimulatedRunNodes(SimulatedCluster cluster)
    {
        (_cluster, Ids, _names) = (cluster, cluster.Ids, [.. cluster.Ids.Select(node => node.Name)]);
        cluster.FaultsFor = node => ForAgent(AppFaults.For(node, _names, _plan));
        cluster.Starting += node => Skew(_clocks.GetValueOrDefault(new NodeId(node.Name)));
    }

    /// <summary>The application serves, and the storm's clock starts.</summary>
    public event Action? Began;

    public Set<NodeId> Ids { get; }

    private DatabaseFaults? DatabaseFaults => _cluster.Database?.Bridge.Faults;

    public async Task Begin(CancellationToken stopped)
    {
        await AppWorkload.WarmUp(_cluster.Application, this, stopped).ConfigureAwait(false);
        Began?.Invoke();
    }

    public Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped) => _cluster[node].Ask(request, stopped);

    public Task<bool?> IsReady(NodeId node, CancellationToken stopped) =>
        Task.FromResult(_cluster[node].Status() is (not null and var member, var hasStarted) ? member == "Up" && hasStarted : (bool?)null);

    public Task<NodeFacts> Look(TimeSpan limit, CancellationToken stopped)
    {
        var hits = _hits.ToMap(pair => pair.Key, pair => pair.Value)
            .Set(NodeFacts.Cuts, _cluster.Network.Routes.Sum(route => route.Stalled));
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

        hits = DatabaseFaults?.AddHits(hits) ?? hits;
        return Task.FromResult(new NodeFacts(Ids.Where(node => _cluster[node].IsRunning).ToSet(), null, hits));
    }

    public Task<Seq<RunFinding>> Judge(CancellationToken stopped) => Task.FromResult<Seq<RunFinding>>(
    [
        .. _cluster.Application.HasCluster ? [_cluster.Reports.SingleInstanceJudge.Judge()] : Seq<RunFinding>.Empty,
        _cluster.Mishap ?? AppJudges.KeptRunning,
    ]);

    public Task Strike(FaultAction action, CancellationToken stopped)
    {
        _cluster.Recording.Strikes(action is FaultAction.Heal && _lastCut is (null or FaultAction.Heal) ? null : action);
        switch (action)
        {
            case FaultAction.Crash crash:
                Kill(crash.Node);
                break;
            case FaultAction.PowerCut:
                foreach (var id in Ids)
                {
                    Kill(id);
                }

                break;
            case FaultAction.Stop stop:
                _ = Stop(_cluster[stop.Node]);
                break;
            case FaultAction.Restart { Node: var node }:
                Change(_plan.WithoutCrashAtWrite(node));
                _ = Restart(node);
                break;
            case FaultAction.RestartAll:
                foreach (var id in Ids)
                {
                    _cluster.Start(id);
                }

                break;
            case FaultAction.Pause pause when _cluster[pause.Node].IsRunning:
                _cluster[pause.Node].Process.Pause();
                break;
            case FaultAction.Resume resume:
                _cluster[resume.Node].Process.Resume();
                break;
            case FaultAction.Clock clock:
                Skew(_clocks[clock.Node] = clock);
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
        _cluster.Recording.Heals(_plan != FaultPlan.None with { Version = _plan.Version } || _cluster.Nodes.Any(node => !node.IsRunning)
            || DatabaseFaults?.AreInForce == true);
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

    private FaultPlan With(FaultAction action) => action switch
    {
        FaultAction.Cut cut => _plan with { Cuts = cut.Links },
        FaultAction.Heal => _plan with { Cuts = [] },
        FaultAction.Journal or FaultAction.CrashAtWrite => _plan.WithJournalFault(action),
        FaultAction.Messages messages => _plan with { Messages = messages.Rules },
        FaultAction.SetLinks links => _plan with { Links = [.. _plan.Links.Where(rule => rule.Id.StartsWith("plan.")), .. links.Rules] },
        FaultAction.Pause => _plan, // the node is not running
        _ when FaultsInForce.RuleOf(action) is var (id, rule) => _plan.WithRule(id, rule),
        _ => throw new CannotSimulate($"\"{FaultWords.Of(action)}\" cannot strike a simulated application."),
    };

    /// <summary>TCP loses nothing, so Akka's packets are dropped by the agent, as on processes. The network does the rest.</summary>
    private static AgentFaults ForAgent(AgentFaults all) =>
        all with { Mute = [], Deaf = [], Rules = [.. all.Rules.Where(rule => rule.Drops)] };

    private void Change(FaultPlan plan)
    {
        _plan = plan with { Version = _plan.Version + 1 };
        foreach (var node in Ids)
        {
            var faults = AppFaults.For(node, _names, _plan);
            _cluster[node].Peek("PUT", "faults", ForAgent(faults));
            foreach (var peer in _names)
            {
                var route = _cluster.Network.RouteOf(node.Name, peer);
                var delays = faults.Rules.Where(rule => rule.To == peer && !rule.Drops).ToList();
                route.IsCut = faults.Mute.Contains(peer);
                route.Delay = delays.Count == 0 ? null : () => DelayBy(delays);
            }
        }
    }

    private TimeSpan DelayBy(List<PacketRule> rules)
    {
        var delay = TimeSpan.Zero;
        foreach (var rule in rules.Where(rule => !(_hits.GetValueOrDefault(rule.Id) >= rule.Limit) && _dice.Chance(rule.Probability)))
        {
            _hits[rule.Id] = _hits.GetValueOrDefault(rule.Id) + 1;
            delay += rule.Delay - rule.Jitter + _dice.UpTo(2 * rule.Jitter);
        }

        return delay < TimeSpan.Zero ? TimeSpan.Zero : delay;
    }

    private void SetHealth(FaultAction.Service health)
    {
        var service = _cluster.Services[health.Host];
        service.Delay = health.Delay;
        service.LosesAnswers = health.LosesAnswers;
        _cluster.Network.HostNamed(health.Host).SetDown(health.IsDown);
    }

    private async Task Flap(FaultAction.Flap flap)
    {
        _lastCut = flap;
        for (var isCut = true; ReferenceEquals(_lastCut, flap); isCut = !isCut)
        {
            Change(_plan with { Cuts = isCut ? flap.Links : [] });
            await Task.Delay(flap.Period).ConfigureAwait(false);
        }
    }

    private void Skew(FaultAction.Clock? clock)
    {
        if (clock is not null)
        {
            _cluster[clock.Node].Process.Skew(clock.Offset, clock.DriftPerSecond);
        }
    }

    private void Kill(NodeId node)
    {
        _cluster[node].IsOrdered = true;
        _cluster[node].Process.Exit(SimulatedProcess.Killed);
    }

    private async Task Stop(SimulatedNode node)
    {
        if (node is { IsRunning: true, IsOrdered: false })
        {
            node.IsOrdered = true;
            _world.Post(node.Process, node.Process.Terminate);
            await node.Ended.WaitAsync(Application.StopLimit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            node.Process.Exit(SimulatedProcess.Killed);
        }
    }

    /// <summary>A node that is still stopping starts when it is done.</summary>
    private async Task Restart(NodeId node)
    {
        await (_cluster[node].IsOrdered ? _cluster[node].Ended : Task.CompletedTask).ConfigureAwait(false);
        _cluster.Start(node);
    }
}
