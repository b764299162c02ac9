using ActorLab.Console;
using ActorLab.Core;
using static ActorLab.Inspection.Phrases;

namespace ActorLab.Inspection;

/// <summary>Says what a cluster is waiting for. Each sentence rests on the present state of a node that answers.</summary>
/// <remarks>
/// Akka has no state that tells of a failing journal or a slow link, so those sentences come from the lab's faults in force.
/// </remarks>
internal static class ClusterExplanation
{
    private const int MaxSentences = 12;
    private const int MinBacklog = 3;

    public static List<AkkaSentence> Of(long now, AkkaNode[] nodes, SingletonFrame[] singletons, FaultPlan faults)
    {
        var sides = ClusterSide.Of(nodes);
        List<AkkaSentence> sentences = [.. SeparateClusters(sides)];
        foreach (var side in sides)
        {
            sentences.AddRange(FailureSentences.Of(side, nodes, sides));
            sentences.AddRange(MembershipSentences.Of(side));
            sentences.AddRange(ShardingSentences.Of(side));
        }

        foreach (var node in nodes)
        {
            if (MembershipSentences.OfOutsider(node, sides) is { } sentence)
            {
                sentences.Add(sentence);
            }
        }

        foreach (var singleton in singletons)
        {
            if (sides.Count > 0 && SingletonSentences.Of(now, singleton, sides) is { } sentence)
            {
                sentences.Add(sentence);
            }
        }

        sentences.AddRange(Impairments(nodes, faults).Select(text => new AkkaSentence(AkkaTopic.Impairment, [], text)));
        if (sentences.TrueForAll(sentence => sentence.Topic > AkkaTopic.Calm))
        {
            sentences.Add(Summary(nodes, sides));
        }

        return sentences.Count == 1
            ? sentences
            : [.. sentences.DistinctBy(sentence => sentence.Text).OrderBy(sentence => (int)sentence.Topic).Take(MaxSentences)];
    }

    private static IEnumerable<string> Impairments(AkkaNode[] nodes, FaultPlan faults)
    {
        var living = nodes.Where(node => node.Life != NodeState.Down).Select(node => node.Name).ToList();
        var journals = faults.OfJournals.OfType<FaultAction.Journal>().Where(journal => living.Contains(journal.Node.Name));
        foreach (var same in journals.GroupBy(journal => (journal.Fails, journal.Delay), journal => journal.Node.Name))
        {
            yield return same.Key.Fails
                ? $"On {Listed(same)}, the lab makes the journal fail, so persistent actors there can neither write nor recover."
                : $"On {Listed(same)}, the lab slows the journal by {Durations.Format(same.Key.Delay)}, and persistent actors wait for it.";
        }

        if (nodes.Where(node => node is { IsStale: false, View.OpenBreakers: [_, ..] }).Select(node => node.Name).ToList() is [_, ..] open)
        {
            yield return $"On {Listed(open)}, the journal's circuit breaker is open after repeated failures or timeouts. "
                + "Until its reset-timeout is over, persistent actors there can neither write nor recover.";
        }

        foreach (var node in nodes.Where(node => !node.IsStale))
        {
            if (Array.Find(node.View?.Mailboxes ?? [], IsBacklog) is var (path, queued))
            {
                yield return $"On {node.Name}, {path} does not keep up: {queued:N0} messages wait in its mailbox.";
            }

            foreach (var manager in (node.View?.Singletons ?? []).Where(manager => manager.IsBackingOff == true))
            {
                yield return $"On {node.Name}, {SingletonName(manager.Path, manager.Role)} has stopped, and gets no messages "
                    + "until its backoff supervisor starts it again. That wait grows with each failure.";
            }
        }

        var ofLease = faults.Cuts.Where(Workbench.LeaseLinks.Has).SelectMany(cut => new[] { cut.From.Name, cut.To.Name });
        if (living.Intersect(ofLease).ToList() is [_, ..] cutOff)
        {
            yield return $"{Listed(cutOff, "is", "are")} cut off from the store of the leases, "
                + "so no lease can be acquired or renewed there.";
        }

        if (!faults.Links.IsEmpty)
        {
            yield return $"The lab disturbs packets: {string.Join("; ", faults.Links)}.";
        }
    }

    private static bool IsBacklog(Agent.MailboxView mailbox) => mailbox.Queued >= MinBacklog
        && (mailbox.Path.StartsWith("/user/", StringComparison.Ordinal)
            || mailbox.Path.StartsWith("/system/sharding/", StringComparison.Ordinal));

    private static IEnumerable<AkkaSentence> SeparateClusters(List<ClusterSide> sides)
    {
        var clusters = new List<ClusterSide>();
        foreach (var side in sides)
        {
            if (!side.IsDowned && !clusters.Exists(other => ClusterSide.ShareAMember(other.View, side.View)))
            {
                clusters.Add(side);
            }
        }

        if (clusters.Count > 1)
        {
            var members = string.Join("; ", clusters.Select(cluster => $"one with {Listed(cluster.Names)}"));
            yield return new AkkaSentence(
                AkkaTopic.SplitBrain, [],
                $"There are {clusters.Count} separate clusters: {members}. Clusters never merge. "
                + "Keep one, and restart the other nodes.");
        }
    }

    private static AkkaSentence Summary(AkkaNode[] nodes, List<ClusterSide> sides)
    {
        if (sides.Count == 0)
        {
            var isOver = Array.TrueForAll(nodes, node => node.Life == NodeState.Down || node.View?.HasEnded == true);
            return new AkkaSentence(
                AkkaTopic.Membership, [], isOver ? "There is no cluster: all nodes have ended." : "No member of a cluster answers.");
        }

        var gossip = sides[0].Gossip;
        if (gossip.HasConverged is null)
        {
            return new AkkaSentence(AkkaTopic.Gossip, [], "The lab cannot read the gossip of this version of Akka.NET.");
        }

        if (sides.Count > 1 || sides[0].Nodes.Exists(node => node.Gossip.Version != gossip.Version))
        {
            return new AkkaSentence(AkkaTopic.Gossip, [], "The members' views differ. Gossip has yet to spread the newest one.");
        }

        var members = gossip.Members.Length switch
        {
            1 => $"{gossip.Members[0].Node} is the only member",
            2 => "both members are Up and reachable",
            var count => $"all {count} members are Up and reachable",
        };
        return new AkkaSentence(AkkaTopic.Calm, [], $"The cluster has nothing to wait for: {members}.");
    }
}
