using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>The lab's faults as they apply to an application, whose messages the lab sees only as packets.</summary>
internal static class AppFaults
{
    public const string OneClock = "The processes of an application share this machine's clock: only lab simulate has clock faults.";

    public static AgentFaults For(NodeId node, IReadOnlyList<string> all, FaultPlan plan)
    {
        var peers = all.Select(name => new NodeId(name)).Where(peer => peer != node).ToList();
        var journal = plan.OfJournals.OfType<FaultAction.Journal>().FirstOrDefault(one => one.Node == node);
        var kill = plan.OfJournals.OfType<FaultAction.CrashAtWrite>().FirstOrDefault(one => one.Node == node);
        return new AgentFaults(
            plan.Version,
            [.. peers.Where(peer => plan.IsCut(node, peer)).Select(peer => peer.Name)],
            [.. peers.Where(peer => plan.IsCut(peer, node)).Select(peer => peer.Name)],
            [
                .. from peer in peers
                   from rule in plan.RulesFor(node, peer)
                   let delay = rule as LinkRule.Delay
                   select new PacketRule(
                       rule.Id, peer.Name, rule.Probability, rule.Limit, rule is LinkRule.Drop,
                       delay?.By ?? default, delay?.Jitter ?? default),
            ],
            new JournalFault(
                journal?.Delay ?? default, journal?.Fails == true,
                kill is null ? KillPoint.None : kill.IsStored ? KillPoint.AfterWrite : KillPoint.BeforeWrite));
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

    /// <inheritdoc cref="Require(LinkRule)"/>
    public static void Require(FaultPlan plan, bool isSimulated)
    {
        foreach (var (_, action) in FaultPlayer.ScheduleOf(plan))
        {
            IEnumerable<LinkRule> rules = action switch
            {
                FaultAction.Clock when !isSimulated => throw new BadInput(OneClock),
                FaultAction.SetLinks links => links.Rules,
                FaultAction.Messages messages => messages.Rules.SelectMany(rule => LinkRule.Of(rule.Faults)),
                FaultAction.Duplicate { Probability: > 0 } => [new LinkRule.Duplicate()],
                _ => [],
            };
            rules.ToList().ForEach(Require);
            if (FaultStriker.Obstacle(action, forgets: false) is { } obstacle)
            {
                throw new BadInput($"\"{FaultWords.Of(action)}\" cannot strike: {obstacle}");
            }
        }
    }
}
