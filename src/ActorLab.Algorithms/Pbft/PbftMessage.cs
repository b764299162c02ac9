using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Pbft;

/// <summary>The messages of Castro and Liskov, "Practical Byzantine Fault Tolerance", 1999. <c>Number</c> is the paper's sequence number n.</summary>
public abstract record PbftMessage
{
    /// <summary>Its signature says whose it is, so anybody may pass it on.</summary>
    public abstract record Signed : PbftMessage
    {
        public NodeId From { get; init; }

        public string Signature { get; init; } = "";
    }

    /// <summary>Section 4.1. A client may have several requests open; it waits for none below <paramref name="FirstOutstanding"/>.</summary>
    public sealed record Request(long Timestamp, long FirstOutstanding, KvCommand Operation) : Signed;

    /// <summary>Its signature is a MAC, which only the client can verify.</summary>
    public sealed record Reply(long View, NodeId Client, long Timestamp, KvReply Result) : Signed
    {
        /// <summary>The results of the client's other requests in the same batch.</summary>
        internal Seq<(long Timestamp, KvReply Result)> Others { get; init; }
    }

    /// <summary>Section 4.2: a message of one of the three phases.</summary>
    public abstract record Vote(long View, long Number, string Digest) : Signed;

    public sealed record PrePrepare(long View, long Number, string Digest) : Vote(View, Number, Digest)
    {
        /// <summary>Piggybacked and not signed, so that certificates can leave it out.</summary>
        public Seq<Request> Batch { get; init; }
    }

    public sealed record Prepare(long View, long Number, string Digest) : Vote(View, Number, Digest);

    public sealed record Commit(long View, long Number, string Digest) : Vote(View, Number, Digest);

    /// <summary>Section 4.3: the digest of the state after executing a sequence number.</summary>
    public sealed record Checkpoint(long Number, string Digest) : Signed;

    /// <summary>A checkpoint, with the quorum that proves it correct.</summary>
    public sealed record StableCheckpoint(long Number, string Digest, Seq<Checkpoint> Proof) : PbftMessage
    {
        public static readonly StableCheckpoint Initial = new(0, "", []);
    }

    /// <summary>Section 4.4, with the sets C and P.</summary>
    public sealed record ViewChange(long View, StableCheckpoint Stable, Seq<Certificate> Prepared) : Signed;

    /// <summary>Section 4.4, with the sets V and O.</summary>
    public sealed record NewView(long View, Seq<ViewChange> ViewChanges, Seq<PrePrepare> PrePrepares) : Signed;

    /// <summary>From a replica that makes no progress: the others resend what it lacks.</summary>
    public sealed record Status(long View, bool IsActive, long Stable, long Executed) : Signed;

    /// <summary>A batch with the quorum of commits that proves its place, whichever view the receiver is in.</summary>
    public sealed record Committed(Seq<Commit> Proof, Seq<Request> Batch) : PbftMessage;

    /// <summary>Asks for a page of a stable checkpoint.</summary>
    public sealed record Fetch(long Number, int Index) : Signed;

    /// <summary>One page of a checkpoint, with the digests of all. The checkpoint's digest vouches for those.</summary>
    public sealed record Page(Seq<string> Digests, Seq<byte> Bytes) : PbftMessage;

    /// <summary>Requests that travel together.</summary>
    public sealed record Bundle(Seq<Request> Requests) : PbftMessage
    {
        public static PbftMessage Of(Seq<Request> requests) => requests is [var only] ? only : new Bundle(requests);
    }
}

/// <summary>Proof that a batch prepared: the pre-prepare and 2f matching prepares from different backups.</summary>
public sealed record Certificate(PbftMessage.PrePrepare PrePrepare, Seq<PbftMessage.Prepare> Prepares);
