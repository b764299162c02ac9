using System.Globalization;
using ActorLab.Agent;
using ActorLab.Core;
using static ActorLab.Inspection.Phrases;

namespace ActorLab.Inspection;

/// <summary>Explains the way from a missing heartbeat to a downed member.</summary>
internal static class FailureSentences
{
    /// <summary>A silence is worth a sentence after this many heartbeat intervals, and after a second at the earliest.</summary>
    private const double LateIntervals = 2;

    private const long MinSilenceMillis = 1_000;

    public static IEnumerable<AkkaSentence> Of(ClusterSide side, AkkaNode[] processes, List<ClusterSide> sides)
    {
        if (side.IsDowned)
        {
            yield break;
        }

        var unreachable = new List<string>();
        var isUnsettled = side.ShuttingDown.Length > 0;
        foreach (var member in side.Gossip.Members)
        {
            if (member.Status is "Down" or "Exiting")
            {
                continue;
            }

            if (!member.IsReachable)
            {
                unreachable.Add(member.Node);
            }
            else if (Silence(side, member, Array.Find(processes, process => process.Name == member.Node)) is { } silence)
            {
                isUnsettled = true;
                yield return silence;
            }
        }

        if (unreachable.Count > 0)
        {
            yield return side.Says(AkkaTopic.Downing, $"{Suspicions(side, unreachable)} {Downing(side, isUnsettled)}", side.View.Node);
        }
        else if (side.View.Resolver is { IsResponsible: true, Case.Unreachable: var gone }
            && Array.TrueForAll(gone, node => side.Member(node)?.Status is "Down" or "Exiting"))
        {
            var text = $"The resolver of {side.View.Node} counts {Listed(gone)} as unreachable until the leader has removed that member.";
            yield return side.Says(AkkaTopic.Downing, $"{text} {ResolverSentences.Countdown(side, isUnsettled)}");
        }

        foreach (var node in side.Nodes)
        {
            foreach (var refused in node.Refused)
            {
                if (sides.Exists(other => other.Nodes.Exists(peer => peer.Uid == refused.QuarantinedUid)))
                {
                    var text = $"{node.Node} has quarantined {refused.Peer}, and refuses its messages until it restarts with a new UID.";
                    yield return side.Says(AkkaTopic.Quarantine, text, node.Node);
                }
            }
        }
    }

    /// <returns>Null if nothing is wrong with this member, which still counts as reachable.</returns>
    private static AkkaSentence? Silence(ClusterSide side, GossipMember member, AkkaNode? process)
    {
        foreach (var node in side.Nodes)
        {
            var late = Math.Max(MinSilenceMillis, LateIntervals * node.Settings.HeartbeatMillis);
            foreach (var (peer, silentMillis, phi) in node.Heartbeats)
            {
                if (silentMillis > late && peer == member.Node)
                {
                    var level = phi < node.Settings.Threshold
                        ? string.Create(CultureInfo.InvariantCulture, $"is {phi:0.#}; at {node.Settings.Threshold}")
                        : string.Create(CultureInfo.InvariantCulture, $"has passed {node.Settings.Threshold}; unless one comes now,");
                    var text = $"{node.Node} has had no heartbeat from {peer} for {Seconds(silentMillis)}. "
                        + $"Its level of suspicion, phi, {level} it marks {peer} as unreachable.";
                    return side.Says(AkkaTopic.Detector, text, node.Node);
                }
            }
        }

        if (process?.Life is not (NodeState.Down or NodeState.Paused))
        {
            return null;
        }

        var start = $"{member.Node} {(process.Life == NodeState.Down ? "has ended" : "is paused")}";
        return side.Says(AkkaTopic.Detector, $"{start}, but still counts as reachable until its heartbeats are missed.", member.Node);
    }

    private static string Suspicions(ClusterSide side, List<string> unreachable)
    {
        string[] observers =
            [.. side.Gossip.Suspicions.Where(seen => unreachable.Contains(seen.Subject)).Select(seen => seen.Observer).Distinct()];
        return observers.Length > 0 && !observers.Contains(side.View.Node)
            ? $"{side.View.Node} sees {Listed(unreachable)} as unreachable, because {Listed(observers, "says", "say")} so in gossip."
            : $"{side.View.Node} sees {Listed(unreachable)} as unreachable.";
    }

    private static string Downing(ClusterSide side, bool isUnsettled) => (side.View.Settings.Downing, side.View.Resolver) switch
    {
        ("none", _) => "There is no downing provider, so an unreachable member stays until it returns, or you use cluster down.",
        ("auto-down", _) => "With auto-down, the leader downs such members after a fixed time, even if they are still running.",
        (_, not null) => ResolverSentences.Countdown(side, isUnsettled),
        ("resolver", _) => "The split-brain resolver decides what happens.",
        (var provider, _) => $"The downing provider {provider} decides what happens.",
    };
}
