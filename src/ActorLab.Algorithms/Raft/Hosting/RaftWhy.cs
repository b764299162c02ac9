using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>What a server did in a turn, in the words of Figure 2. It gives a rule as the reason only if the states bear it out.</summary>
internal static class RaftWhy
{
    public static string? Of(Happening turn) => turn is not { Before: RaftState before, After: RaftState after } ? null : turn.Input switch
    {
        _ when after.Role == ServerRole.Leader && before.Role != ServerRole.Leader =>
            Elected(before, after, turn),
        _ when after.Role == ServerRole.Candidate && after.CurrentTerm > before.CurrentTerm =>
            $"starts an election: it increments its term to {after.CurrentTerm}"
            + (after.Disk.VotedFor == turn.Where.Node ? " and votes for itself (5.2)" : ", but stores no vote for itself"),
        _ when after.Leadership is { } leadership && after.CommitIndex > before.CommitIndex => Committing(before, after, leadership, turn),
        Input.Expire { Timer.Name: var timer } => OfTimer(timer, after, turn),
        Input.Deliver(var sender, var message) => OfMessage(message, sender.Node, before, after, turn),
        _ => null,
    };

    private static string? OfTimer(string timer, RaftState after, Happening turn) => timer switch
    {
        "heartbeat" when turn.Sent<AppendEntries>() is not null => "a leader sends heartbeats to prevent election timeouts (5.2)",
        "lease" => "no leader was heard for the fixed part of the election timeout; the random part begins (5.2)",
        "election" when after.Role == ServerRole.PreCandidate => "no leader was heard, so it asks whether it could win (thesis 9.6)",
        "quorum" when after.Role == ServerRole.Leader => "checks who has answered lately, and stays leader (thesis 6.2)",
        _ => null,
    };

    private static string? OfMessage(object message, NodeId sender, RaftState before, RaftState after, Happening turn) => message switch
    {
        RequestVote request => Voting(request, sender, before, after, turn.Sent<RequestVoteReply>()),
        RequestPreVote => turn.Sent<RequestPreVoteReply>() is { VoteGranted: true }
            ? $"would vote for it, and is in term {after.CurrentTerm} (thesis 9.6)"
            : $"would not vote for it{(before.LeaderId is { } known ? $": it takes {known} for the leader" : "")} (thesis 9.6)",
        RequestVoteReply or RequestPreVoteReply or AppendEntriesReply when after.CurrentTerm > before.CurrentTerm =>
            $"sees the higher term {after.CurrentTerm}, adopts it, and is a {RaftOnCluster.WordFor(after.Role)} (5.1)",
        RequestVoteReply reply when reply.Term < before.CurrentTerm && before.Candidacy == after.Candidacy =>
            $"ignores it: it is from the earlier term {reply.Term} (5.1)",
        RequestVoteReply => before.Role == ServerRole.Candidate ? Counting(before, after) : "ignores it: it is not a candidate any more",
        RequestPreVoteReply reply => before.Role == ServerRole.PreCandidate && reply.NextTerm == before.CurrentTerm + 1
            ? Counting(before, after)
            : "ignores it: that pre-vote is over",
        AppendEntries append => Appending(append, before, after, turn.Sent<AppendEntriesReply>()),
        AppendEntriesReply reply when after.Leadership is { } leader && reply.Term == after.CurrentTerm =>
            !reply.Success ? $"{sender}'s log did not match at entry {reply.Index}; it needs earlier entries first (5.3)"
            : leader.Followers.Find(sender)?.MatchIndex > before.Leadership?.Followers.Find(sender)?.MatchIndex
                ? $"{sender} reports that its log matches through entry {reply.Index}"
            : $"{sender} still follows it",
        _ when after.Role == ServerRole.Leader && after.Log.LastIndex > before.Log.LastIndex =>
            $"appends the command to its log as entry {after.Log.LastIndex} (5.3)",
        _ => null,
    };

    private static string Elected(RaftState before, RaftState after, Happening turn)
    {
        var votes = before.Candidacy?.Granted ?? [];
        if (turn.Input is Input.Deliver(var voter, RequestVoteReply { VoteGranted: true } reply) && reply.Term == after.CurrentTerm)
        {
            votes = votes.Add(voter.Node);
        }

        return Quorums.IsMajority(votes, before.Voters)
            ? $"has votes from a majority, so it leads term {after.CurrentTerm} (5.2)"
            : $"leads term {after.CurrentTerm}, although it has only {votes.Count} of {before.Voters.Count} votes";
    }

    private static string Committing(RaftState before, RaftState after, Leadership leadership, Happening turn)
    {
        var index = after.CommitIndex;
        var holders = leadership.Followers.Where(follower => follower.Value.MatchIndex >= index).Select(follower => follower.Key).ToSet();
        if (leadership.DurableIndex >= index)
        {
            holders = holders.Add(turn.Where.Node);
        }

        if (!Quorums.IsMajority(holders, before.Voters) && !Quorums.IsMajority(holders, after.Voters))
        {
            return $"commits entry {index}, although only {holders.Count} of {after.Voters.Count} servers have acknowledged it";
        }

        return after.Log.TermAt(index) == after.CurrentTerm
            ? $"a majority has acknowledged entry {index} of its term, so that is committed (5.3)"
            : $"commits entry {index} by counting replicas, although it is from the earlier term {after.Log.TermAt(index)} (5.4.2)";
    }

    private static string Voting(RequestVote request, NodeId candidate, RaftState before, RaftState after, RequestVoteReply? reply)
    {
        var rival = request.Term == before.CurrentTerm && before.Disk.VotedFor != candidate ? before.Disk.VotedFor : null;
        var isBehind = (request.LastLogTerm, request.LastLogIndex).CompareTo((before.Log.LastTerm, before.Log.LastIndex)) < 0;
        var objection = request.Term < before.CurrentTerm ? $"term {request.Term} is older than its own, {before.CurrentTerm} (5.1)"
            : rival is not null ? $"it has voted for {rival} in this term (5.2)"
            : isBehind ? "its own log is more up to date (5.4.1)"
            : null;
        var granting = $"grants its vote in term {request.Term}";
        return reply?.VoteGranted switch
        {
            null => before.LeaderId is { } leader ? $"does not answer: it takes {leader} for the leader (thesis 4.2.3)" : "does not answer",
            false => objection is null ? "refuses, although no rule of Figure 2 speaks against it" : $"refuses: {objection}",
            true when objection is not null => $"{granting}, although {objection}",
            true when after.Disk.VotedFor != candidate => $"{granting}, but does not store that",
            true => $"{granting}: it has stored no other vote, and this log is up to date (5.2, 5.4)",
        };
    }

    private static long? FirstConflict(AppendEntries append, RaftState follower) => append.Entries
        .Select((entry, place) => (entry.Term, Index: append.PrevLogIndex + place + 1))
        .Where(entry => entry.Index <= follower.Log.LastIndex && !Has(follower.Log, entry.Index, entry.Term))
        .Select(entry => (long?)entry.Index).FirstOrDefault();

    private static string Appending(AppendEntries append, RaftState before, RaftState after, AppendEntriesReply? reply)
    {
        var (previous, last) = (append.PrevLogIndex, append.PrevLogIndex + append.Entries.Count);
        var objection = append.Term < before.CurrentTerm ? $"term {append.Term} is older than its own, {before.CurrentTerm} (5.1)"
            : !Has(before.Log, previous, append.PrevLogTerm) ? $"its log has no entry {previous} of term {append.PrevLogTerm} (5.3)"
            : null;
        var isStored = append.Entries.IsEmpty || Has(after.Log, last, append.Entries.Last.Term);
        return reply?.Success switch
        {
            null => "does not answer",
            false => objection is null ? "rejects it, although its log matches" : $"rejects it: {objection}",
            _ when objection is not null => $"acknowledges it, although {objection}",
            _ when !isStored => $"acknowledges it, but does not store entry {last}",
            _ when FirstConflict(append, before) is { } conflict =>
                $"its entry {conflict} conflicts, so it replaces its log from there with the leader's entries through {last} (5.3)",
            _ when after.Log.LastIndex < before.Log.LastIndex =>
                $"cuts its log back from entry {before.Log.LastIndex} to entry {after.Log.LastIndex}",
            _ when !append.Entries.IsEmpty => Has(before.Log, last, append.Entries.Last.Term)
                ? $"it has the entries through {last} already"
                : $"its log matches up to there, so it appends the entries through {last} (5.3)",
            _ when after.CommitIndex > before.CommitIndex => $"takes entry {after.CommitIndex} as committed (5.3)",
            _ => $"a heartbeat of the leader of term {append.Term} (5.2)",
        };
    }

    /// <summary>What a snapshot covers is committed, and so matches any leader's log.</summary>
    private static bool Has(Log log, long index, long term) =>
        index < log.SnapshotIndex || (index <= log.LastIndex && log.TermAt(index) == term);

    private static string Counting(RaftState before, RaftState after) => after.Candidacy switch
    {
        null => "gives up this election",
        var votes when votes == before.Candidacy => "its count of votes stays the same",
        var votes => $"{(votes.Granted == before.Candidacy?.Granted ? "is refused" : "counts the vote")}, "
            + $"and has {votes.Granted.Count} of the {Quorums.Majority(after.Voters.Count)} that it needs",
    };
}
