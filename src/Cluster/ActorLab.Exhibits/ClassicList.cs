using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Broadcast;
using ActorLab.Algorithms.ByzantineGenerals;
using ActorLab.Algorithms.Casper;
using ActorLab.Algorithms.ChainReplication;
using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Algorithms.CommitWait;
using ActorLab.Algorithms.FirstCome;
using ActorLab.Algorithms.Hybrid;
using ActorLab.Algorithms.King;
using ActorLab.Algorithms.LaiYang;
using ActorLab.Algorithms.Leases;
using ActorLab.Algorithms.Liars;
using ActorLab.Algorithms.MultiPaxos;
using ActorLab.Algorithms.Mutex;
using ActorLab.Algorithms.Nakamoto;
using ActorLab.Algorithms.Paxos;
using ActorLab.Algorithms.Pbft;
using ActorLab.Algorithms.PingPong;
using ActorLab.Algorithms.PrimaryBackup;
using ActorLab.Algorithms.Quorum;
using ActorLab.Algorithms.Raft;
using ActorLab.Algorithms.RotatingCoordinator;
using ActorLab.Algorithms.Sessions;
using ActorLab.Algorithms.SharedCoin;
using ActorLab.Algorithms.Spanner;
using ActorLab.Algorithms.Termination;
using ActorLab.Algorithms.ThreePhase;
using ActorLab.Algorithms.Tickets;
using ActorLab.Algorithms.Transactions;
using ActorLab.Algorithms.TrueTime;
using ActorLab.Algorithms.TwoGenerals;
using ActorLab.Algorithms.WaitForAll;
using ActorLab.Algorithms.Web;
using ActorLab.Cluster.Crdt;
using ActorLab.Core;

namespace ActorLab.Exhibits;

/// <summary>The algorithms that ship with the lab, in the order in which people read of them. Nothing else names them all.</summary>
public static class ClassicList
{
    public static Seq<Algorithm> All => [.. OneByOne()];

    /// <summary>Each is built when its turn comes, so a search that ends early does not pay for the rest.</summary>
    public static IEnumerable<Algorithm> OneByOne()
    {
        yield return RaftAlgorithm.Value;
        yield return MultiPaxosAlgorithm.Value;
        yield return PaxosAlgorithm.Value;
        yield return CommitAlgorithm.Value;
        yield return ThreePhaseAlgorithm.Value;
        yield return GeneralsAlgorithm.Value;
        yield return PbftAlgorithm.Value;
        yield return LiarsAlgorithm.Value;
        yield return SnapshotAlgorithm.Value;
        yield return TerminationAlgorithm.Value;
        yield return MutexAlgorithm.Value;
        yield return LeaseAlgorithm.Value;
        yield return CrdtAlgorithm.Value;
        yield return QuorumAlgorithm.Value;
        yield return SessionsAlgorithm.Value;
        yield return PrimaryBackupAlgorithm.Value;
        yield return ChainReplicationAlgorithm.Value;
        yield return TicketsAlgorithm.Value;
        yield return HybridAlgorithm.Value;
        yield return TrueTimeAlgorithm.Value;
        yield return CommitWaitAlgorithm.Value;
        yield return WebAlgorithm.Value;
        yield return TxAlgorithm.Value;
        yield return SpannerAlgorithm.Value;
        yield return BenOrAlgorithm.Value;
        yield return SharedCoinAlgorithm.Value;
        yield return KingAlgorithm.Value;
        yield return TwoGeneralsAlgorithm.Value;
        yield return BroadcastAlgorithm.Value;
        yield return CoordinatorAlgorithm.Value;
        yield return ChainAlgorithm.Value;
        yield return StakeAlgorithm.Value;
        yield return FirstComeAlgorithm.Value;
        yield return LaiYangAlgorithm.Value;
        yield return PingPongAlgorithm.Value;
        yield return WaitForAllAlgorithm.Value;
    }
}
