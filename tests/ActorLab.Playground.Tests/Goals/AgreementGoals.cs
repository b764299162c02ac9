using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.King;
using ActorLab.Algorithms.Meetings;
using ActorLab.Algorithms.MultiPaxos;
using ActorLab.Algorithms.SharedCoin;
using ActorLab.Algorithms.ThreePhase;
using ActorLab.Core;
using static ActorLab.Tests.Playground.Goals.GoalStatement;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>The goals of the lessons on further ways to agree: with coins, with kings, on a commit and on a whole log.</summary>
internal static class AgreementGoals
{
    public static Dictionary<string, GoalStatement[]> All => new()
    {
        ["ben-or"] =
        [
            Roles("Decide on one proposal", seen => seen.All<BenOrState>().Exists(process => process.Disk.Decided == 1),
                seen => HasTossedOne(seen, "n1") && HasTossedOne(seen, "n2")),
        ],
        ["shared-coin"] =
        [
            Roles("Too many may crash", seen => seen.All<TosserState>().Exists(process => process.Toss?.Side == 1),
                seen => seen.All<TosserState>().Exists(process => process.Toss is { Side: 1 } toss && !toss.Seen.Values.Contains(0))),
        ],
        ["king"] =
        [
            Roles("Three nodes", seen => seen.Operations.LastOrDefault()?.Reply is Minutes { WasSynchronous: true } minutes
                && minutes.Tally.Plan.Loyal.DistinctBy(node => DecisionOf(seen, node.Name)).Count() == 2,
                seen => WasFirmUnderTheLastKing(seen, "n2") && WasFirmUnderTheLastKing(seen, "n3")),
        ],
        ["three-phase-commit"] =
        [
            Roles("A partition", seen => seen.All<SiteState>() is var sites && sites.TrueForAll(site => site.Disk.Open.IsEmpty)
                && sites.Count(site => site.Disk.Committed.IsEmpty) == 1, seen => seen.HasTimerFired("n1") && seen.HasTimerFired("n2")),
        ],
        ["multi-paxos"] =
        [
            Roles("One round trip", seen => seen.Since(then => !then.Now.Scene.Rules.IsEmpty) is { } blocked && blocked.Operations
                .Exists(write => write is { IsOk: true, Command: KvCommand.Put } && write.Began >= blocked.Start.Number),
                seen => !seen.SinceMove("link drop")!.Received<MultiPaxosMessage.Prepare>().Any(letter => letter.From != letter.To)),
        ],
    };

    /// <summary>Whether it has begun a round with 1 before anybody heard a proposal of 1, which takes a toss.</summary>
    private static bool HasTossedOne(RolesSeen seen, string node) => seen.Turns
        .TakeWhile(turn => turn.Received is not BenOrMessage.Proposal { Value: 1 })
        .Where(turn => turn.Where.Node.Name == node)
        .Any(turn => turn.Effects.OfType<Effect.Send>().Any(send => send.Message is BenOrMessage.Report { Value: 1 }));

    private static int? DecisionOf(RolesSeen seen, string node) => seen.At<MemberState<KingState>>(node).Process?.Disk.Decided;

    private static bool WasFirmUnderTheLastKing(RolesSeen seen, string node) => seen.Turns.Where(turn => turn.Where.Node.Name == node)
        .Select(turn => MeetingForm.ProcessIn<KingState>(turn.After)).Last(state => state is { IsDone: false })!.IsFirm;
}
