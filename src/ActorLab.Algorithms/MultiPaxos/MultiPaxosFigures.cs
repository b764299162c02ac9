using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Paxos;
using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.MultiPaxos.MultiPaxosMessage;

namespace ActorLab.Algorithms.MultiPaxos;

/// <summary>The acceptors' votes, slot by slot.</summary>
internal static class MultiPaxosFigures
{
    private const int MaxSlots = 6;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Columns,
        NumberName = "ballot",
        Roles = ["client", "leader", "acceptor", "learner"],
        Groups = Majority,
        Figures = run => [Slots(run)],
        Label = message => message switch
        {
            Prepare prepare => $"prepare {prepare.Number}",
            Promise promise => $"promise {promise.Number}",
            Accept accept => $"accept {KvLive.Brief(accept.Command)} in slot {accept.Slot}?",
            Accepted accepted => $"accepted slot {accepted.Slot}",
            Chosen chosen => $"chosen: slot {chosen.Slot}",
            Rejected rejected => $"no: promised {rejected.Promised}",
            _ => null,
        },
        IsPlumbing = message => message is Heartbeat or Renew or Renewed or HowFar or Learned,
    };

    /// <summary>A majority that has promised a new ballot, or else one whose last vote is the same.</summary>
    private static IEnumerable<ActorGroup> Majority(RunSoFar run)
    {
        var acceptors = run.All<AcceptorState>();
        var majority = Quorums.Majority(acceptors.Count);
        var voters = acceptors.GroupBy(acceptor => acceptor.State.Disk.Votes.LastOrDefault(), acceptor => acceptor.Node)
            .FirstOrDefault(same => same.Count() >= majority);
        var bound = acceptors.GroupBy(acceptor => acceptor.State.Disk.Promised, acceptor => acceptor.Node)
            .FirstOrDefault(same => same.Count() >= majority);
        if (bound?.Key is { } ballot && ballot != voters?.Key?.Number)
        {
            yield return new(new($"a majority promised {ballot}", Ink.Blue), "acceptor", [.. bound]);
        }
        else if (voters?.Key is { } vote)
        {
            yield return new(new($"a majority accepted slot {vote.Slot}", Box.InkOf(vote.Number.Round)), "acceptor", [.. voters]);
        }
    }

    private static Grid Slots(RunSoFar run)
    {
        var acceptors = run.All<AcceptorState>();
        var votes = (from one in acceptors
                     let all = one.State.Disk.Votes
                     from vote in all.Skip(Math.Max(0, all.Count - MaxSlots))
                     select (one.Node, Vote: vote)).ToList();
        var slots = votes.Select(one => one.Vote.Slot).ToSet().TakeLast(MaxSlots).ToList();
        var rows = acceptors.Select(acceptor => Seq.Of<Box>(
        [
            $"{run.NameOf(acceptor.Node)}\npromised {acceptor.State.Disk.Promised?.ToString() ?? "nothing"}",
            .. slots.Select(slot => votes.Find(one => one.Node == acceptor.Node && one.Vote.Slot == slot).Vote is { } vote
                ? new Box($"{KvLive.Brief(vote.Command)}\n{vote.Number}", Box.InkOf(vote.Number.Round), !HasMajority(vote))
                : ""),
        ]));
        return new Grid(
            "Slots", "Each box is an acceptor's vote, with its ballot; it is dashed unless a majority has the same. "
            + "One promise covers all slots, so a leader needs only phase 2 for each.",
            [["", .. slots.Select(slot => new Box($"slot {slot}"))], .. rows]);

        bool HasMajority(Vote vote) => votes.Count(one => one.Vote == vote) >= Quorums.Majority(acceptors.Count);
    }

    private static ActorCard? CardOf(object state) => state switch
    {
        LeaderState leader => new(("ballot", Cards.OrNothing(leader.Highest)), ("leader", Cards.OrNothing(leader.LeaderId)))
        {
            Shape = ActorShape.Square,
            Face = FaceOf(leader.Highest, isFilled: false),
        },
        AcceptorState { Disk: var disk } => new(("promised", Cards.OrNothing(disk.Promised)), ("votes", $"{disk.Votes.Count}"))
        {
            Face = FaceOf(disk.Promised, isFilled: true),
        },
        LearnerState learner => new(("executed", $"{learner.Executed}"))
        {
            Shape = ActorShape.Cylinder,
            Face = learner.Executed == 0 ? "" : $"slot {learner.Executed}",
        },
        _ => null,
    };

    private static Box FaceOf(Ballot? ballot, bool isFilled) =>
        ballot is { } known ? new Box($"ballot {known.Round}", Cards.InkOf($"{known}"), IsDashed: !isFilled) : new Box("");

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        AcceptorState { Disk: { Promised: { } promised } disk } =>
            [$"has promised ballot {promised}", $"has voted in {Counted.Of(disk.Votes.Count, "slot")}"],
        LearnerState learner => [$"has executed through slot {learner.Executed}"],
        LeaderState { Preparation: { } ballot } leader => [$"has {Counted.Of(ballot.Promised.Count, "promise")} for {leader.Highest}"],
        LeaderState { LeaderId: { } known } => [$"takes {known} for the leader"],
        _ => [],
    };
}
