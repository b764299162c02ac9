using ActorLab.Agent;
using static ActorLab.Inspection.Phrases;

namespace ActorLab.Inspection;

/// <summary>
/// Explains what a split-brain resolver is about to do, or has done, from the facts that it decides on. The name of a decision says too
/// little: Akka also takes two crashes in a row for an indirect connection.
/// </summary>
internal static class ResolverSentences
{
    public const string Instability =
        "Members have been unreachable for longer than down-all-when-unstable allows, and no decision has settled it.";

    /// <summary>A resolver looks at its deadlines once a second, and its decision takes some rounds of gossip to spread.</summary>
    private const long RaceMillis = 4_000;

    /// <param name="side">Its leader's resolver is counting down.</param>
    /// <param name="isUnsettled">Whether a member that still counts as reachable has fallen silent, or is shutting down.</param>
    public static string Countdown(ClusterSide side, bool isUnsettled)
    {
        var resolver = side.View.Resolver!;
        var decidesIn = resolver.IsResponsible ? resolver.DecidesInMillis : null;
        var downsAllIn = side.Nodes.Min(node => node.Resolver?.DownsAllInMillis); // each node has that countdown
        if (downsAllIn < decidesIn)
        {
            return "Reachability or membership has changed too often, so unless the cluster heals, the resolver downs all members "
                + $"{In(downsAllIn.Value)} (down-all-when-unstable).";
        }

        if (decidesIn is not { } millis)
        {
            var late = downsAllIn is { } limit ? $" Without a decision, down-all-when-unstable ends all members {In(limit)}." : "";
            return $"Only the resolver of a leader that is Up decides, once nothing has changed for stable-after.{late}";
        }

        var plan = $"If nothing changes, its resolver ({resolver.Strategy}) {Plan(side.View.Node, resolver, millis)}.";
        var caveat = "";
        if (downsAllIn < millis + RaceMillis)
        {
            caveat = $"It must be quick: down-all-when-unstable ends all members {In(downsAllIn.Value)}.";
        }
        else if (isUnsettled || IsSpreading(side))
        {
            caveat = "Reports are still coming in, and can change that.";
        }

        return Joined(plan, Rule(side.View.Node, resolver), caveat);
    }

    /// <summary>How the strategy applies to what this resolver knows; empty if that cannot be read.</summary>
    public static string Rule(string node, ResolverView resolver)
    {
        if (resolver.Case is not { } facts)
        {
            return "";
        }

        var members = resolver.Role is null ? "members" : $"members of the role {resolver.Role}";
        var reaches = $"{node} reaches {facts.Counted.Except(facts.Unreachable).Count()} of {facts.Counted.Length}";
        var downsAll = resolver.WouldDecide == "DownAll";
        return resolver.Strategy switch
        {
            "down-all" => "The strategy down-all never keeps a side.",
            "static-quorum" when downsAll => $"There are {facts.Counted.Length} {members}, enough for two quorums of {facts.QuorumSize}, "
                + "so static-quorum keeps no side.",
            _ when facts.IndirectlyConnected.Length > 0 => OfIndirect(facts),
            "lease-majority" => "The strategy lease-majority keeps the side that gets the lease.",
            "static-quorum" => $"The strategy static-quorum keeps a side with at least {facts.QuorumSize} of the {members}: {reaches}.",
            _ when facts.Counted is [] => $"There are no {members} that are Up, so no side is kept.",
            _ when downsAll => $"{Listed(facts.Changing, "is", "are")} joining or leaving, so the other side could count differently, "
                + "and no side is safe to keep.",
            "keep-majority" => $"The strategy keep-majority keeps the side with more {members}: {reaches}{Tie(facts)}.",
            "keep-oldest" => $"The strategy keep-oldest keeps the side with the oldest of the {members}, {facts.First}{Alone(facts)}.",
            _ => "",
        };
    }

    private static string Plan(string node, ResolverView resolver, long millis)
    {
        var whom = resolver.Case is { } facts ? $": {Listed(facts.Downs)}" : "";
        return resolver.WouldDecide switch
        {
            "DownUnreachable" => $"downs the other side {In(millis)}{whom}",
            "DownReachable" => $"downs its own side {In(millis)}{whom}",
            "DownAll" => $"downs all members {In(millis)}{whom}",
            "DownIndirectlyConnected" when resolver.Case is { Downs: var downs } => $"downs {Listed(downs)} {In(millis)}",
            "AcquireLeaseAndDownUnreachable" or "AcquireLeaseAndDownIndirectlyConnected" when resolver.Case is { Downs: var downs } =>
                $"competes for the lease {In(millis)}. With it, {node} downs {Listed(downs)}, and without it, its own side",
            _ => $"decides {In(millis)}",
        };
    }

    private static string OfIndirect(ResolverCase facts)
    {
        var rest = facts.Downs.Except(facts.IndirectlyConnected).Any() ? " The strategy then decides about the others." : "";
        return $"{SignOfIndirect(facts)} So Akka takes {Listed(facts.IndirectlyConnected)} for indirectly connected, "
            + $"and keeps no such member.{rest}";
    }

    /// <summary>Akka has two signs: an unreachable member has itself reported others, or has seen the newest gossip.</summary>
    private static string SignOfIndirect(ResolverCase facts)
    {
        var reports = facts.Suspicions;
        if (Array.Find(reports, report => reports.Contains(new(report.Subject, report.Observer))) is var (one, other))
        {
            return $"{one} and {other} have reported each other as unreachable.";
        }

        if (Array.Find(reports, report => IsReported(report.Observer) && !facts.SeenBy.Contains(report.Observer)) is var (author, _))
        {
            var subjects = reports.Where(report => report.Observer == author).Select(report => report.Subject);
            return $"{author} is unreachable itself, but its last report, that it cannot reach {Listed(subjects)}, still stands.";
        }

        return Array.Find(reports, report => facts.SeenBy.Contains(report.Subject)) is var (observer, subject)
            ? $"{observer} reports {subject} as unreachable, yet {subject} has seen the newest gossip."
            : "The members' reports contradict each other.";

        bool IsReported(string node) => Array.Exists(reports, report => report.Subject == node);
    }

    private static string Tie(ResolverCase facts) => 2 * facts.Counted.Intersect(facts.Unreachable).Count() == facts.Counted.Length
        ? $", and a tie goes to the side with the lowest address, {facts.First}"
        : "";

    private static string Alone(ResolverCase facts)
    {
        var isLost = facts.Unreachable.Contains(facts.First);
        var withOldest = facts.Counted.Count(member => facts.Unreachable.Contains(member) == isLost);
        if (!facts.DownIfAlone || withOldest > 1 || facts.Counted.Length == 1)
        {
            return "";
        }

        return facts.Counted.Length > 2
            ? $", but {facts.First} is alone against several, and down-if-alone is on"
            : "; down-if-alone applies only against two or more";
    }

    /// <summary>Who has seen the gossip is one of the facts that a resolver decides on.</summary>
    private static bool IsSpreading(ClusterSide side) => Array.Exists(side.Gossip.Blockers, blocker => !blocker.IsUnreachable);

    private static string Joined(params string[] sentences) => string.Join(' ', sentences.Where(sentence => sentence != ""));
}
