using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>The bytes received so far of the snapshot with this last index and term. Dropped when the term changes.</summary>
public sealed record IncomingSnapshot(long Index, long Term, Seq<byte> Bytes);

/// <summary>Figure 13, InstallSnapshot RPC, receiver implementation.</summary>
internal class SnapshotReceiver(RaftServer server)
{
    public RaftState Answer(RaftState state, Address leader, InstallSnapshot chunk, Turn<RaftMessage> turn)
    {
        var (index, term) = (chunk.LastIncludedIndex, chunk.LastIncludedTerm);
        if (chunk.Term < state.CurrentTerm) // step 1
        {
            Reply(0, installed: false);
            return state;
        }

        state = server.Follow(state, leader.Node, turn);
        if (index <= state.CommitIndex) // installing it would move the state machine backwards
        {
            Reply(0, installed: true);
            return state with { Incoming = null };
        }

        var bytes = chunk.Offset != 0 && state.Incoming is { } known && (known.Index, known.Term) == (index, term)
            ? known.Bytes
            : default; // step 2
        var fits = Follows(bytes, chunk);
        bytes = fits ? bytes.AddRange(chunk.Data) : bytes; // step 3
        if (fits && chunk.Done)
        {
            if (SnapshotBytes.Read(bytes) is { } snapshot && snapshot.LastIncludedIndex == index)
            {
                Reply(0, installed: true);
                return Install(state, snapshot, turn);
            }

            bytes = default; // damaged: ask for it from the start
        }

        Reply(bytes.Count, installed: false); // step 4
        return state with { Incoming = new IncomingSnapshot(index, term, bytes) };

        void Reply(int offset, bool installed) =>
            turn.Tell(leader, new InstallSnapshotReply(state.CurrentTerm, index, offset, installed, chunk.Round));
    }

    /// <summary>A chunk that would leave a gap is rejected, and the reply says which one is wanted.</summary>
    protected virtual bool Follows(Seq<byte> received, InstallSnapshot chunk) => chunk.Offset == received.Count;

    /// <summary>Steps 5 to 8. If the snapshot is a prefix of the log, later entries stay: the leader may have counted them.</summary>
    private RaftState Install(RaftState state, Snapshot snapshot, Turn<RaftMessage> turn)
    {
        var (index, term) = (snapshot.LastIncludedIndex, snapshot.LastIncludedTerm);
        turn.Note($"installs a snapshot through {index}");
        var log = state.Log.Matches(index, term) ? state.Log.CompactTo(index) : new Log(index, term, default);
        return server.Modules.LoadSnapshot(state with { Disk = state.Disk with { Log = log, Snapshot = snapshot }, Incoming = null });
    }
}
