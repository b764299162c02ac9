using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Inspection;

/// <summary>Translates a fault plan for the agent, which knows nothing of Core and sees messages only as packets.</summary>
public static class AgentPlan
{
    /// <summary>The part of the faults in force that one node's agent must apply.</summary>
    public static AgentFaults For(string host, IReadOnlyList<string> all, FaultPlan plan)
    {
        var node = new NodeId(Twins.PlaceOf(host));
        var peers = all.Select(name => (Name: name, Place: new NodeId(Twins.PlaceOf(name)))).Where(peer => peer.Place != node).ToList();
        var plugins = plan.OfJournals.OfType<FaultAction.Plugin>().Where(one => one.Node == node)
            .ToDictionary(one => one.Trouble, one => one.Delay);
        var journal = plan.OfJournals.OfType<FaultAction.Journal>().FirstOrDefault(one => one.Node == node);
        var kill = plan.OfJournals.OfType<FaultAction.CrashAtWrite>().FirstOrDefault(one => one.Node == node);
        return new AgentFaults(
            plan.Version,
            [.. peers.Where(peer => plan.IsCut(node, peer.Place)).Select(peer => peer.Name)],
            [.. peers.Where(peer => plan.IsCut(peer.Place, node)).Select(peer => peer.Name)],
            [
                .. from peer in peers
                   from rule in plan.RulesFor(node, peer.Place)
                   let delay = rule as LinkRule.Delay
                   select new PacketRule(
                       rule.Id, peer.Name, rule.Probability, rule.Limit, rule is LinkRule.Drop,
                       delay?.By ?? default, delay?.Jitter ?? default),
            ],
            new JournalFault(
                journal?.Delay ?? default, journal?.Fails == true,
                kill is null ? KillPoint.None : kill.IsStored ? KillPoint.AfterWrite : KillPoint.BeforeWrite)
            {
                Rejects = plugins.ContainsKey(PluginTrouble.RejectedWrites),
            })
        {
            SnapshotDelay = plugins.GetValueOrDefault(PluginTrouble.SlowSnapshots),
            QueryDelay = plugins.GetValueOrDefault(PluginTrouble.SlowQueries),
            DiscoveryDelay = plugins.GetValueOrDefault(PluginTrouble.StaleDiscovery),
        };
    }

    /// <exception cref="BadInput">It cannot strike an application.</exception>
    public static void Require(LinkRule rule)
    {
        if (rule is not (LinkRule.Delay or LinkRule.Drop) || rule.Message is not null || rule.Scenario is not null)
        {
            throw new BadInput(
                "The links of an application can be cut, and can delay or drop packets. No other rule applies, and none by message.");
        }
    }
}
