using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>Why a server did what it did in a turn, in the words of Figure 2. It reads the turn and decides nothing.</summary>
internal static class RaftWhy
{
    public static string? Of(Happening turn) => turn is not { Before: RaftState before, After: RaftState after } ? null : turn.Input switch
    {
        _ when after.Role == ServerRole.Leader && before.Role != ServerRole.Leader =>
            $"has votes from a majority, so it leads term {after.CurrentTerm} (5.2)",
        _ when after.Role == ServerRole.Candidate && after.CurrentTerm > before.CurrentTerm =>
            $"starts an election: it increments its term to {after.CurrentTerm} and votes for itself (5.2)",
        _ when after.Role == ServerRole.Leader && after.CommitIndex > before.CommitIndex =>
            $"a majority has stored entry {after.CommitIndex} of its term, so that is committed (5.3)",
        Input.Expire { Timer.Name: var timer } => OfTimer(timer, after),
        Input.Deliver(var sender, var message) => OfMessage(message, sender.Node, before, after, turn),
        _ => null,
    };

    private static string? OfTimer(string timer, RaftState after) => timer switch
    {
        "heartbeat" => "a leader sends heartbeats to prevent election timeouts (5.2)",
        "lease" => "no leader was heard for the fixed part of the election timeout; the random part begins (5.2)",
        "election" when after.Role == ServerRole.PreCandidate => "no leader was heard, so it asks whether it could win (thesis 9.6)",
        "quorum" when after.Role == ServerRole.Leader => "it still hears a majority, so it stays leader (thesis 6.2)",
        _ => null,
    };

    private static string? OfMessage(object message, NodeId sender, RaftState before, RaftState after, Happening turn) => message switch
    {
        RequestVote request => turn.Sent<RequestVoteReply>() switch
        {
            null => "ignores it, because it has heard from a leader lately (thesis 4.2.3)",
            { VoteGranted: true } => $"grants its vote in term {request.Term}: no other has it, and this log is up to date (5.2, 5.4)",
            _ when request.Term < after.CurrentTerm => $"refuses: term {request.Term} is older than its own, {after.CurrentTerm} (5.1)",
            _ when after.Disk.VotedFor is { } other && other != sender => $"refuses: it has voted for {other} in this term (5.2)",
            _ => "refuses: its own log is more up to date (5.4.1)",
        },
        RequestPreVote => turn.Sent<RequestPreVoteReply>() is { VoteGranted: true }
            ? "would vote for it; no term changes yet (thesis 9.6)"
            : "would not vote for it: it has a leader, a later term or a better log (thesis 9.6)",
        RequestVoteReply or RequestPreVoteReply or AppendEntriesReply when after.CurrentTerm > before.CurrentTerm =>
            $"sees the higher term {after.CurrentTerm}, adopts it, and is a follower (5.1)",
        RequestVoteReply reply when reply.Term < before.CurrentTerm => $"ignores it: it is from the earlier term {reply.Term} (5.1)",
        RequestVoteReply => before.Role == ServerRole.Candidate ? Counting(before, after) : "ignores it: it is not a candidate any more",
        RequestPreVoteReply reply => before.Role == ServerRole.PreCandidate && reply.NextTerm == before.CurrentTerm + 1
            ? Counting(before, after)
            : "ignores it: that pre-vote is over",
        AppendEntries append => turn.Sent<AppendEntriesReply>() switch
        {
            _ when append.Term < after.CurrentTerm => $"rejects it: term {append.Term} is older than its own, {after.CurrentTerm} (5.1)",
            { Success: false } => $"rejects it: its log has no entry {append.PrevLogIndex} of term {append.PrevLogTerm} (5.3)",
            _ when !append.Entries.IsEmpty =>
                $"its log matches up to there, so it appends the entries through {append.PrevLogIndex + append.Entries.Count} (5.3)",
            _ when after.CommitIndex > before.CommitIndex => $"learns that entry {after.CommitIndex} is committed, and applies it (5.3)",
            _ => "a heartbeat: its election timeout begins again, with the lease timer (5.2)",
        },
        AppendEntriesReply reply when after.Leadership is { } leader && reply.Term == after.CurrentTerm =>
            !reply.Success ? $"{sender}'s log did not match at entry {reply.Index}; it needs earlier entries first (5.3)"
            : leader.Followers.Find(sender)?.MatchIndex > before.Leadership?.Followers.Find(sender)?.MatchIndex
                ? $"{sender}'s log now matches its own through entry {reply.Index}"
            : $"{sender} still follows it",
        _ when after.Role == ServerRole.Leader && after.Log.LastIndex > before.Log.LastIndex =>
            $"appends the command to its log as entry {after.Log.LastIndex} (5.3)",
        _ => null,
    };

    private static string Counting(RaftState before, RaftState after) => after.Candidacy switch
    {
        null => "a majority has refused, so it is a follower again",
        var votes when votes == before.Candidacy => "ignores it: each server counts once",
        var votes => $"{(votes.Granted == before.Candidacy?.Granted ? "is refused" : "counts the vote")}, "
            + $"and has {votes.Granted.Count} of the {Quorums.Majority(after.Voters.Count)} that it needs",
    };
}
