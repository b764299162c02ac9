using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>An unanswered AppendEntries: its first and last index, and the heartbeat round in which it was sent.</summary>
public sealed record Sent(long First, long Last, long Round);

/// <summary>
/// What a leader knows about one follower. The paper's RPCs pair each reply with its request and retry on their own.
/// Messages do neither, so this is where late, repeated and missing replies are told apart.
/// </summary>
/// <param name="NextIndex">The next entry to send. A guess, which starts high and is corrected by rejections.</param>
/// <param name="MatchIndex">The highest entry known to be replicated. Commits rely on it, so it starts at 0.</param>
/// <param name="Round">The latest heartbeat round that the follower answered.</param>
/// <param name="Active">It has answered since the last <see cref="CheckQuorum"/>.</param>
/// <param name="InFlight">Oldest first.</param>
public sealed record Progress(long NextIndex, long MatchIndex, long Round, bool Active, Seq<Sent> InFlight)
{
    /// <summary>The snapshot it is being sent, if any.</summary>
    public SentSnapshot? Snapshot { get; init; }

    /// <summary>Adds the voters and learners that are not tracked yet.</summary>
    public static Map<NodeId, Progress> Track(
        Map<NodeId, Progress> followers, LogCommand.Configure members, NodeId leader, long nextIndex) =>
        members.Voters.Union(members.Learners).Remove(leader)
            .ToMap(node => node, _ => new Progress(nextIndex, MatchIndex: 0, Round: 0, Active: false, InFlight: default))
            .SetAll(followers);

    /// <summary>The highest position a majority has reached. A leader that is being removed does not count (thesis 4.2.2).</summary>
    public static long OfMajority(RaftState leader, long own, Func<Progress, long> position)
    {
        Span<long> all = stackalloc long[leader.Voters.Count];
        for (var i = 0; i < all.Length; i++)
        {
            var voter = leader.Voters[i];
            all[i] = voter == leader.LeaderId ? own : position(leader.Leadership!.Followers[voter]);
        }

        return Quorums.Reached(all, Quorums.Majority(all.Length));
    }

    /// <summary>The prevLogIndex of a heartbeat: an entry that both have, so that only a wiped follower rejects it.</summary>
    public long HeartbeatIndex(Log log) => MatchIndex >= log.SnapshotIndex ? MatchIndex : 0;

    /// <summary>Whether it answered since the last quorum check or, if that has just run, one of the last two rounds.</summary>
    public bool IsResponsive(long round) => Active || (Round > 0 && Round >= round - 1);

    public Progress Send(int entries, long round) => this with
    {
        NextIndex = NextIndex + entries,
        InFlight = InFlight.Add(new Sent(NextIndex, NextIndex + entries - 1, round)),
    };

    /// <summary>
    /// A success. If the follower has answered a later round but not an earlier batch, that batch or its reply was lost,
    /// and it is sent again (section 5.5).
    /// </summary>
    public Progress Advance(AppendEntriesReply reply)
    {
        var match = Math.Max(MatchIndex, reply.Index);
        var inFlight = InFlight;
        while (!inFlight.IsEmpty && inFlight[0].Last <= match)
        {
            inFlight = inFlight.Skip(1);
        }

        var lost = !inFlight.IsEmpty && inFlight[0].Round < reply.Round;
        return this with
        {
            Active = true,
            Round = Math.Max(Round, reply.Round),
            MatchIndex = match,
            NextIndex = Math.Max(match + 1, lost ? inFlight[0].First : NextIndex),
            InFlight = lost ? default : inFlight,
        };
    }

    /// <summary>
    /// A rejection. NextIndex goes back a whole term at a time (end of section 5.3): to just after the leader's last entry
    /// of the conflicting term or, if it has none, to the follower's first.
    /// </summary>
    public Progress BackUp(AppendEntriesReply reply, Log log)
    {
        var heard = Heard(reply.Round);
        if (LostItsLog(reply))
        {
            var restart = Math.Clamp(reply.ConflictIndex, 1, reply.Index);
            return heard with { MatchIndex = 0, NextIndex = restart, InFlight = default, Snapshot = null };
        }

        if (reply.Index <= MatchIndex || InFlight.IsEmpty || InFlight[0].First != reply.Index + 1)
        {
            return heard; // it rejects something sent before the last step back
        }

        var afterTerm = log.FirstIndexOf(reply.ConflictTerm + 1);
        var hasTerm = reply.ConflictTerm > 0 && afterTerm - 1 >= Math.Max(1, log.SnapshotIndex)
            && log.TermAt(afterTerm - 1) == reply.ConflictTerm;
        var next = hasTerm ? afterTerm : reply.ConflictIndex;
        return heard with { NextIndex = Math.Clamp(next, MatchIndex + 1, reply.Index), InFlight = default };
    }

    /// <summary>The follower has received part of a snapshot, or installed all of it.</summary>
    public Progress Advance(InstallSnapshotReply reply) => reply.Installed
        ? Heard(reply.Round) with
        {
            MatchIndex = Math.Max(MatchIndex, reply.LastIncludedIndex),
            NextIndex = Math.Max(NextIndex, reply.LastIncludedIndex + 1),
            Snapshot = Snapshot?.Index <= reply.LastIncludedIndex ? null : Snapshot,
        }
        : Heard(reply.Round) with { Snapshot = Snapshot?.Acknowledge(reply) };

    private Progress Heard(long round) =>
        Active && round <= Round ? this : this with { Active = true, Round = Math.Max(Round, round) };

    /// <summary>
    /// A fresh rejection of an entry it once acknowledged means that its disk was wiped, which Raft assumes never happens.
    /// A reordered message can look the same. Lowering MatchIndex is safe either way: it only costs a resend.
    /// </summary>
    private bool LostItsLog(AppendEntriesReply reply) => reply.Index == MatchIndex && reply.Index > 0 && reply.Round > Round;
}
