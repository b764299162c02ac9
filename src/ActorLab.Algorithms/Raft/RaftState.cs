using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Raft;

/// <summary>The server states of Figure 4, and the one that <see cref="PreVote"/> adds.</summary>
public enum ServerRole
{
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// <summary>Figure 2, "persistent state on all servers": durable before any reply leaves.</summary>
/// <param name="CurrentTerm">The latest term the server has seen; 0 at first.</param>
/// <param name="VotedFor">The candidate it voted for in that term, if any.</param>
/// <param name="Log">The entries after the snapshot.</param>
[MemoryPackable]
public sealed partial record RaftDisk(long CurrentTerm, NodeId? VotedFor, Log Log)
{
    public static readonly RaftDisk Empty = new(0, null, Log.Empty);

    /// <summary>Section 7: stands in for the compacted start of the log.</summary>
    public Snapshot Snapshot { get; init; } = Snapshot.Empty;
}

/// <summary>Figure 2, "volatile state on all servers". Recordings hold its fingerprint, so keep the order of the fields.</summary>
public sealed record RaftState(RaftDisk Disk) : IOnDisk<RaftDisk>
{
    public ServerRole Role { get; init; }

    /// <summary>The leader of the current term, if it was heard within the minimum election timeout.</summary>
    public NodeId? LeaderId { get; init; }

    /// <summary>Index of the highest log entry known to be committed.</summary>
    public long CommitIndex { get; init; }

    /// <summary>Index of the highest log entry applied to the state machine.</summary>
    public long LastApplied { get; init; }

    /// <summary>The state machine as of <see cref="LastApplied"/>. A restart rebuilds it from the log.</summary>
    public KvState Machine { get; init; } = KvState.Empty;

    /// <summary>Section 8: each client's latest serial numbers and replies.</summary>
    public SessionTable<KvReply> Sessions { get; init; } = SessionTable<KvReply>.Empty;

    // Beyond Figure 2: each is described in the module named beside it.
    public CompactionState Compaction { get; init; } // Compaction
    public LogCommand.Configure Configuration { get; init; } = new([], []); // Configurations
    public long ConfigurationIndex { get; init; } // Configurations
    public Set<long> Managing { get; init; } // Admin
    public FollowerReadState Reads { get; init; } = FollowerReadState.None; // FollowerReads
    public IncomingSnapshot? Incoming { get; init; } // SnapshotReceiver

    /// <summary>Null unless the server is a candidate or pre-candidate.</summary>
    public Candidacy? Candidacy { get; init; }

    /// <summary>Null unless the server is the leader.</summary>
    public Leadership? Leadership { get; init; }

    public long CurrentTerm => Disk.CurrentTerm;

    public Log Log => Disk.Log;

    public Set<NodeId> Voters => Configuration.Voters;
}

/// <summary>The votes for and against a candidate so far.</summary>
public sealed record Candidacy(Set<NodeId> Granted, Set<NodeId> Refused)
{
    public Candidacy Count(NodeId voter, bool granted) =>
        granted ? this with { Granted = Granted.Add(voter) } : this with { Refused = Refused.Add(voter) };
}

/// <summary>Figure 2, "volatile state on leaders", reinitialized after each election.</summary>
/// <param name="Followers">nextIndex[] and matchIndex[].</param>
/// <param name="FirstIndex">The index of the no-op that opened this term.</param>
/// <param name="DurableIndex">The leader's own matchIndex: its log is on disk up to here.</param>
public sealed record Leadership(Map<NodeId, Progress> Followers, long FirstIndex, long DurableIndex)
{
    // Beyond Figure 2: each is described in the module named beside it.
    public long UncommittedBytes { get; init; } // Batching
    public long Round { get; init; } // LeaderReads
    public long ConfirmedRound { get; init; } // LeaderReads
    public ReadQueue Reads { get; init; } // LeaderReads
    public SnapshotImage? Image { get; init; } // SnapshotSender
    public Batch Batch { get; init; } // Batching
    public long ForAll { get; init; } // Pipeline
    public OpenChange? Change { get; init; } // Membership
    public Handover? Handover { get; init; } // LeadershipTransfer
}
