using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>The reads waiting at a follower.</summary>
/// <param name="Asked">The leader has been asked for their read index.</param>
/// <param name="Next">They arrived after that request, and need the next one.</param>
/// <param name="Known">They have an index and wait for it to be applied.</param>
/// <param name="Round">The round of the leader's first AppendEntries since the request; -1 until then.</param>
public sealed record FollowerReadState(Seq<WaitingRead> Asked, Seq<WaitingRead> Next, Seq<WaitingRead> Known, long Round)
{
    public static readonly FollowerReadState None = new(default, default, default, -1);

    public int Count => Asked.Count + Next.Count + Known.Count;

    /// <summary>A request is named after its newest read, so that a late reply to an earlier one does not match.</summary>
    public long RequestNumber()
    {
        var newest = 0L;
        foreach (var read in Asked.Span)
        {
            newest = Math.Max(newest, read.Number);
        }

        return newest;
    }
}

/// <summary>
/// Linearizable reads at a follower (end of thesis 6.4): it asks the leader for a read index, waits until it has applied
/// that much, and answers. It serves only the client on its own node, whose read numbers never repeat.
/// </summary>
internal sealed class FollowerReads(RaftServer server, RaftOptions options)
{
    public RaftState Take(RaftState state, Address client, StoreMessage.Read read, Turn<RaftMessage> turn)
    {
        var reads = state.Reads;
        if (!options.FollowerReads || state.LeaderId is null || client.Node != turn.Self.Node
            || reads.Count >= options.MaxWaitingReads)
        {
            return server.SendAway(state, client, Access.Read, read.Number, turn);
        }

        var waiting = new WaitingRead(client, read.Number, read.Command, 0, 0);
        return reads.Asked.IsEmpty
            ? Ask(state, reads with { Asked = [waiting] }, turn)
            : state with { Reads = reads with { Next = reads.Next.Add(waiting) } };
    }

    /// <summary>If the leader is two rounds further on, the request or its reply was lost.</summary>
    public static RaftState Retry(RaftState state, long round, Turn<RaftMessage> turn) =>
        state.Reads.Asked.IsEmpty ? state
        : state.Reads.Round < 0 ? state with { Reads = state.Reads with { Round = round } }
        : round > state.Reads.Round + 1 ? Ask(state, state.Reads, turn)
        : state;

    public static RaftState HearIndex(RaftState state, ReadIndexReply reply, Turn<RaftMessage> turn)
    {
        var reads = state.Reads;
        if (reads.Asked.IsEmpty || reads.RequestNumber() != reply.Number || state.LeaderId is null)
        {
            return state; // already answered
        }

        var known = reads.Known;
        foreach (var read in reads.Asked.Span)
        {
            known = known.Add(read with { ReadIndex = reply.Index });
        }

        var next = reads with { Asked = reads.Next, Next = default, Known = known };
        return AnswerReady(next.Asked.IsEmpty ? state with { Reads = next } : Ask(state, next, turn), turn);
    }

    public static RaftState AnswerReady(RaftState state, Turn<RaftMessage> turn)
    {
        var waiting = Seq<WaitingRead>.Empty;
        foreach (var read in state.Reads.Known.Span)
        {
            if (read.ReadIndex <= state.LastApplied)
            {
                LeaderReads.Answer(state, read.Client, read.Number, read.Command!, turn);
            }
            else
            {
                waiting = waiting.Add(read);
            }
        }

        return waiting.Count == state.Reads.Known.Count ? state : state with { Reads = state.Reads with { Known = waiting } };
    }

    /// <summary>The leader has changed or gone silent, so the client must ask again.</summary>
    public RaftState Redirect(RaftState state, Turn<RaftMessage> turn)
    {
        if (state.Reads.Count == 0)
        {
            return state;
        }

        foreach (var read in state.Reads.Asked.Concat(state.Reads.Next).Concat(state.Reads.Known))
        {
            server.SendAway(state, read.Client, Access.Read, read.Number, turn);
        }

        return state with { Reads = FollowerReadState.None };
    }

    private static RaftState Ask(RaftState state, FollowerReadState reads, Turn<RaftMessage> turn)
    {
        turn.TellBeforeDisk(RaftServer.ServerOn(state.LeaderId!.Value), new ReadIndex(state.CurrentTerm, reads.RequestNumber()));
        return state with { Reads = reads with { Round = -1 } };
    }
}
