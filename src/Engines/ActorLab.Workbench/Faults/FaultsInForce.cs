using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>How an action changes the rules for links and journals that nodes obey, on real processes and on simulated ones.</summary>
public static class FaultsInForce
{
    public const string LoseId = "plan.lose";
    public const string DuplicateId = "plan.duplicate";

    public static string SlowId(NodeId node) => $"plan.slow.{node}";

    /// <summary>The one link rule that an action sets; its rule is null if the action ends it. Null for other kinds of action.</summary>
    public static (string Id, LinkRule? Rule)? RuleOf(FaultAction action) => action switch
    {
        FaultAction.Lose { Probability: var share } => (LoseId, share > 0 ? new LinkRule.Drop { Probability = share } : null),
        FaultAction.Duplicate { Probability: var share } =>
            (DuplicateId, share > 0 ? new LinkRule.Duplicate { Probability = share } : null),
        FaultAction.Slow slow =>
            (SlowId(slow.Node), slow.By.Most > 0 ? LinkRule.Between(slow.By) with { From = slow.Node, BothWays = true } : null),
        _ => null,
    };

    /// <summary>The faults in force after an action on links or journals; null for any other action.</summary>
    public static FaultPlan? After(this FaultPlan plan, FaultAction action) => action switch
    {
        FaultAction.Cut cut => plan with { Cuts = cut.Links },
        FaultAction.Heal => plan with { Cuts = [] },
        FaultAction.SetLinks links => plan with { Links = links.Rules },
        FaultAction.Messages messages => plan with { Messages = messages.Rules },
        FaultAction.Journal or FaultAction.CrashAtWrite or FaultAction.Plugin => plan.WithJournalFault(action),
        FaultAction.Disarm disarm => plan.WithoutCrashAtWrite(disarm.Node),
        _ => RuleOf(action) is var (id, rule) ? plan.WithRule(id, rule) : null,
    };

    public static bool HealsJournal(FaultAction action) =>
        action is FaultAction.Journal { Delay.Ticks: 0, Fails: false } or FaultAction.Plugin { IsOver: true } or FaultAction.Disarm;

    /// <summary>The actions that end the faults of one node's journal, or of all journals.</summary>
    public static FaultAction[] JournalRepairs(this FaultPlan plan, NodeId? node = null) =>
    [
        .. plan.OfJournals.Cast<IOfNode>().Where(fault => node is null || fault.Node == node).Select(FaultAction (fault) => fault switch
        {
            FaultAction.Plugin plugin => plugin with { IsOver = true },
            FaultAction.CrashAtWrite => new FaultAction.Disarm(fault.Node),
            _ => new FaultAction.Journal(fault.Node),
        }),
    ];

    /// <summary>Replaces the rule with this id, or removes it.</summary>
    public static FaultPlan WithRule(this FaultPlan plan, string id, LinkRule? rule) =>
        plan with { Links = [.. plan.Links.Where(one => one.Id != id), .. rule is null ? [] : Seq.Of(rule with { Id = id })] };

    /// <summary>A fault of a node's journal replaces the last one of its kind.</summary>
    private static FaultPlan WithJournalFault(this FaultPlan plan, FaultAction fault) => plan with
    {
        OfJournals =
        [
            .. plan.OfJournals.Where(one => KindOf(one) != KindOf(fault)),
            .. HealsJournal(fault) ? [] : Seq.Of(fault),
        ],
    };

    /// <summary>Takes back the crash that waits for a node's next write.</summary>
    public static FaultPlan WithoutCrashAtWrite(this FaultPlan plan, NodeId node) =>
        plan with { OfJournals = [.. plan.OfJournals.Where(one => (one as FaultAction.CrashAtWrite)?.Node != node)] };

    private static (Type, NodeId, PluginTrouble?) KindOf(FaultAction fault) =>
        (fault.GetType(), ((IOfNode)fault).Node, (fault as FaultAction.Plugin)?.Trouble);
}
