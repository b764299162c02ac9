using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>A serialized snapshot with its last index and term, kept only while the leader is sending it.</summary>
public sealed record SnapshotImage(long Index, long Term, Seq<byte> Bytes);

/// <summary>A snapshot on its way to a follower.</summary>
/// <param name="Index">Its last index.</param>
/// <param name="Offset">How many bytes the follower has.</param>
/// <param name="Ends">Where the chunks in flight end, in order.</param>
/// <param name="Round">The round in which the last of them was sent.</param>
public sealed record SentSnapshot(long Index, int Offset, Seq<int> Ends, long Round)
{
    /// <summary>
    /// A follower that crashed reports fewer bytes than before, and gets the rest in the next round. Resending at once
    /// would answer each rejected chunk with several new ones, which would be rejected in turn.
    /// </summary>
    public SentSnapshot Acknowledge(InstallSnapshotReply reply) =>
        reply.LastIncludedIndex != Index || reply.Offset == Offset ? this
        : Ends.Span.IndexOf(reply.Offset) is >= 0 and var chunk ? this with { Offset = reply.Offset, Ends = Ends.Skip(chunk + 1) }
        : reply.Round < Round ? this
        : this with { Offset = reply.Offset };
}

/// <summary>Figure 13, the leader's side: a follower that needs compacted entries gets the snapshot instead.</summary>
internal static class SnapshotSender
{
    private const int ChunksInFlight = 4;

    /// <summary>Serializes the snapshot if this follower needs it.</summary>
    public static RaftState Prepare(RaftState leader, Progress progress)
    {
        var (leadership, snapshot) = (leader.Leadership!, leader.Disk.Snapshot);
        if (progress.NextIndex > leader.Log.SnapshotIndex
            || (leadership.Image is { } kept && (progress.Snapshot is not null || kept.Index >= snapshot.LastIncludedIndex)))
        {
            return leader;
        }

        var image = new SnapshotImage(snapshot.LastIncludedIndex, snapshot.LastIncludedTerm, SnapshotBytes.Write(snapshot));
        return leader with { Leadership = leadership with { Image = image } };
    }

    /// <summary>Drops the bytes once no follower is receiving them.</summary>
    public static RaftState Release(RaftState leader) =>
        leader.Leadership is { Image: not null } leadership && leadership.Followers.Values.All(one => one.Snapshot is null)
            ? leader with { Leadership = leadership with { Image = null } }
            : leader;

    /// <summary>Sends the next chunks. Those still unanswered when a later round has been answered are sent again.</summary>
    public static Progress Send(RaftState leader, NodeId follower, Progress progress, int maxChunkBytes, Turn<RaftMessage> turn)
    {
        var (image, round) = (leader.Leadership!.Image!, leader.Leadership.Round);
        var sent = progress.Snapshot is { } known && known.Index == image.Index
            ? known.Round < progress.Round ? known with { Ends = default } : known
            : new SentSnapshot(image.Index, 0, default, round);
        var ends = sent.Ends;
        for (var at = ends.IsEmpty ? sent.Offset : ends.Last; ends.Count < ChunksInFlight && at < image.Bytes.Count; at = ends.Last)
        {
            var data = SnapshotBytes.Piece(image.Bytes, at, maxChunkBytes);
            ends = ends.Add(at + data.Count);
            turn.TellBeforeDisk(RaftServer.ServerOn(follower), new InstallSnapshot(
                leader.CurrentTerm, image.Index, image.Term, at, data, ends.Last == image.Bytes.Count, round));
        }

        return ends.Count == sent.Ends.Count && ReferenceEquals(sent, progress.Snapshot)
            ? progress
            : progress with { Snapshot = sent with { Ends = ends, Round = round }, InFlight = default };
    }
}
