using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// Linearizable reads that bypass the log (section 8; ReadIndex in thesis 6.4). <see cref="Leadership.Round"/> counts
/// heartbeat rounds, and <see cref="Leadership.ConfirmedRound"/> is the latest that a majority answered. No newer leader
/// existed when that round began, because it would have needed the vote of one of those servers.
/// </summary>
internal sealed class LeaderReads(RaftServer server, RaftOptions options)
{
    public RaftState Take(RaftState leader, Address client, StoreMessage.Read read, Turn<RaftMessage> turn)
    {
        if (leader.Leadership!.Reads.Count >= options.MaxWaitingReads)
        {
            turn.Tell(client, leader.Leadership.Reads.Refusal(read.Number));
            return leader;
        }

        return Enqueue(leader, client, read.Number, read.Command, turn);
    }

    public RaftState TakeForFollower(RaftState state, Address follower, ReadIndex request, Turn<RaftMessage> turn) =>
        state.Leadership?.Reads.Count < options.MaxWaitingReads
            ? Enqueue(state, follower, request.Number, null, turn)
            : state; // the follower retries, or hears of another leader

    /// <summary>Checks whether a majority has answered a new round, and starts the next one if reads are waiting for it.</summary>
    public RaftState Confirm(RaftState leader, Turn<RaftMessage> turn)
    {
        var leadership = leader.Leadership!;
        if (leadership.ConfirmedRound == leadership.Round)
        {
            return leader;
        }

        var confirmed = Progress.OfMajority(leader, own: leadership.Round, follower => follower.Round);
        if (confirmed <= leadership.ConfirmedRound)
        {
            return leader;
        }

        leader = AnswerReady(leader with { Leadership = leadership with { ConfirmedRound = confirmed } }, turn);
        return confirmed == leadership.Round && leadership.Reads.NeedsRoundAfter(confirmed)
            ? server.SendHeartbeats(leader, turn)
            : leader;
    }

    public static RaftState AnswerReady(RaftState leader, Turn<RaftMessage> turn)
    {
        var leadership = leader.Leadership!;
        var ready = leadership.Reads.Ready(leadership.ConfirmedRound, leader.LastApplied);
        foreach (var read in ready)
        {
            if (read.Command is { } command)
            {
                Answer(leader, read.Client, read.Number, command, turn);
            }
            else
            {
                turn.Tell(read.Client, new ReadIndexReply(leader.CurrentTerm, read.Number, read.ReadIndex));
            }
        }

        return ready.IsEmpty ? leader : leader with { Leadership = leadership with { Reads = leadership.Reads.Skip(ready.Length) } };
    }

    /// <summary>Answers from this server's state machine as it is now.</summary>
    public static RaftState Answer(RaftState state, Address client, long number, KvCommand command, Turn<RaftMessage> turn)
    {
        turn.Tell(client, new StoreMessage.ReadReply(number, KvStore.Instance.Apply(state.Machine, command).Reply));
        return state;
    }

    private RaftState Enqueue(RaftState leader, Address client, long number, KvCommand? command, Turn<RaftMessage> turn)
    {
        // A new leader holds every committed entry, but its commitIndex may lag until its own no-op commits.
        var leadership = leader.Leadership!;
        var readIndex = Math.Max(leader.CommitIndex, leadership.FirstIndex);
        var reads = leadership.Reads.Add(client, number, command, leadership.Round, readIndex);
        leader = leader with { Leadership = leadership with { Reads = reads } };
        return leadership.ConfirmedRound == leadership.Round ? server.SendHeartbeats(leader, turn) : leader;
    }
}
