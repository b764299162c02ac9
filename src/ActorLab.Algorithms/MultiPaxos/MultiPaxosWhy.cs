using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.MultiPaxos.MultiPaxosMessage;

namespace ActorLab.Algorithms.MultiPaxos;

/// <summary>What a leader or an acceptor did in a turn, read from its states.</summary>
internal static class MultiPaxosWhy
{
    public static string? Of(Happening turn) => (turn.Before, turn.After) switch
    {
        (LeaderState before, LeaderState after) => OfLeader(before, after, turn),
        (AcceptorState before, AcceptorState after) => OfAcceptor(before.Disk, after.Disk, turn),
        _ => null,
    };

    private static string? OfLeader(LeaderState before, LeaderState after, Happening turn) => turn.Input switch
    {
        _ when turn.Sent<Prepare>() is { } prepare =>
            $"asks for promises of ballot {prepare.Number}, once for all slots from {prepare.From} on (phase 1a)",
        Input.Deliver(_, Promise) when after.Preparation is { } ballot =>
            $"has {Counted.Of(ballot.Promised.Count, "promise")}, and waits for more",
        Input.Deliver(var sender, Promise promise) when before.Preparation is { } ballot && after.Leadership is not null =>
            $"has {Counted.Of(ballot.Promised.Add(sender).Count, "promise")}, and leads ballot {after.Highest}"
            + IgnoredVote(ballot.Votes.Values.Concat(promise.Votes), after.Leadership),
        Input.Deliver(var sender, Accepted) when turn.Sent<Chosen>() is { Slot: var slot }
            && before.Leadership?.Open.Find(slot) is { } open =>
            $"has {Counted.Of(open.Accepted.Add(sender).Count, "acceptance")}, and takes slot {slot} as chosen",
        Input.Deliver(_, StoreMessage) when turn.Sent<Accept>() is { } accept =>
            $"proposes a command in slot {accept.Slot}, without a new phase 1 (phase 2a)",
        _ => null,
    };

    private static string? IgnoredVote(IEnumerable<Vote> reported, Leadership leads) => reported.GroupBy(vote => vote.Slot)
        .Select(votes => votes.MaxBy(vote => vote.Number)!)
        .Where(highest => leads.Open.Find(highest.Slot) is { } open && open.Command != highest.Command)
        .Select(highest => $"; it proposes another command in slot {highest.Slot}, although a vote of {highest.Number} was reported")
        .FirstOrDefault();

    private static string? OfAcceptor(AcceptorDisk before, AcceptorDisk after, Happening turn) => turn.Received switch
    {
        _ when turn.Sent<Rejected>() is not null && before.Promised is { } promised => $"refuses, and stays with ballot {promised}",
        Prepare when turn.Sent<Promise>() is { } promise => $"promises ballot {promise.Number}"
            + (before.Promised > promise.Number ? $", although it had promised {before.Promised}" : "")
            + $", and reports {Counted.Of(promise.Votes.Count, "vote")} (phase 1b)",
        Accept(var number, var slot, var command) when after.VoteIn(slot) == new Vote(slot, number, command) => before.Promised > number
            ? $"accepts the command in slot {slot} under {number}, although it had promised {before.Promised} (phase 2b)"
            : $"accepts the command in slot {slot}: it remembers no higher promise (phase 2b)",
        Accept accept => $"does not store that vote in slot {accept.Slot}",
        _ => null,
    };
}
