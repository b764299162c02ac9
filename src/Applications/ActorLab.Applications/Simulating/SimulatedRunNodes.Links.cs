using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

// The faults that stay in force: those of links, stores and services.
internal sealed partial class SimulatedRunNodes
{
    private FaultPlan With(FaultAction action) => action switch
    {
        FaultAction.SetLinks links => _plan with { Links = [.. _plan.Links.Where(rule => rule.Id.StartsWith("plan.")), .. links.Rules] },
        FaultAction.Pause or FaultAction.Stop => _plan, // the node is not running
        _ => _plan.After(action) ?? throw new CannotSimulate($"\"{FaultWords.Of(action)}\" cannot strike a simulated application."),
    };

    /// <summary>TCP loses nothing, so Akka's packets are dropped by the agent, as on processes. The network does the rest.</summary>
    private static AgentFaults ForAgent(AgentFaults all) =>
        all with { Mute = [], Deaf = [], Rules = [.. all.Rules.Where(rule => rule.Drops)] };

    private void Change(FaultPlan plan)
    {
        _plan = plan with { Version = _plan.Version + 1 };
        foreach (var node in _names)
        {
            var faults = AgentPlan.For(node, _names, _plan);
            _cluster.Nodes.FirstOrDefault(one => one.Name == node)?.Peek("PUT", "faults", ForAgent(faults));
            foreach (var peer in _names.Where(peer => peer != node))
            {
                var route = _cluster.Network.RouteOf(node, peer);
                var delays = faults.Rules.Where(rule => rule.To == peer && !rule.Drops).ToList();
                route.IsCut = faults.Mute.Contains(peer);
                route.Delay = delays.Count == 0 ? null : () => DelayBy(delays);
            }
        }
    }

    /// <summary>
    /// The nodes of a program without a cluster may never call each other. So a slow one is slow to its servers too, and to the clients,
    /// which reach it through its loopback.
    /// </summary>
    private void SlowServersWithNodes()
    {
        var network = _cluster.Network;
        foreach (var node in _names)
        {
            string[] ends = [node, SimulatedDatabase.HostName, RedisAddress.Host, .. Application.Services];
            foreach (var end in Application.HasCluster ? [] : ends)
            {
                network.RouteOf(node, end).Delay = network.RouteOf(end, node).Delay = () => SlownessOf(node);
            }

            if (_cluster.Redis is { } redis)
            {
                var route = network.RouteOf(node, redis.Host.Name);
                var ofNode = route.Delay;
                route.Delay = () => redis.DelayOfPacket() + (ofNode?.Invoke() ?? TimeSpan.Zero);
            }
        }
    }

    private TimeSpan SlownessOf(string node)
    {
        var id = FaultsInForce.SlowId(new NodeId(Twins.PlaceOf(node)));
        return _plan.Links.FirstOrDefault(rule => rule.Id == id) is LinkRule.Delay slow
            ? DelayBy([new PacketRule(id, node, slow.Probability, slow.Limit, false, slow.By, slow.Jitter)])
            : TimeSpan.Zero;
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
}
