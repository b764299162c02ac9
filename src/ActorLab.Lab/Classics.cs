using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.ByzantineGenerals;
using ActorLab.Algorithms.Casper;
using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Algorithms.CommitWait;
using ActorLab.Algorithms.FirstCome;
using ActorLab.Algorithms.Hybrid;
using ActorLab.Algorithms.LaiYang;
using ActorLab.Algorithms.Leases;
using ActorLab.Algorithms.Liars;
using ActorLab.Algorithms.MultiPaxos;
using ActorLab.Algorithms.Mutex;
using ActorLab.Algorithms.Nakamoto;
using ActorLab.Algorithms.Paxos;
using ActorLab.Algorithms.Pbft;
using ActorLab.Algorithms.PingPong;
using ActorLab.Algorithms.Quorum;
using ActorLab.Algorithms.Raft;
using ActorLab.Algorithms.RotatingCoordinator;
using ActorLab.Algorithms.Termination;
using ActorLab.Algorithms.ThreePhase;
using ActorLab.Algorithms.Tickets;
using ActorLab.Algorithms.Transactions;
using ActorLab.Algorithms.TrueTime;
using ActorLab.Algorithms.WaitForAll;
using ActorLab.Algorithms.Web;
using ActorLab.Cluster.Crdt;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The algorithms that ship with the lab, in the order in which people read of them. Nothing else names them all.</summary>
public static class Classics
{
    public static Seq<Algorithm> All { get; } =
    [
        RaftAlgorithm.Value,
        MultiPaxosAlgorithm.Value,
        PaxosAlgorithm.Value,
        CommitAlgorithm.Value,
        ThreePhaseAlgorithm.Value,
        GeneralsAlgorithm.Value,
        PbftAlgorithm.Value,
        LiarsAlgorithm.Value,
        SnapshotAlgorithm.Value,
        TerminationAlgorithm.Value,
        MutexAlgorithm.Value,
        LeaseAlgorithm.Value,
        CrdtAlgorithm.Value,
        QuorumAlgorithm.Value,
        TicketsAlgorithm.Value,
        HybridAlgorithm.Value,
        TrueTimeAlgorithm.Value,
        CommitWaitAlgorithm.Value,
        WebAlgorithm.Value,
        TxAlgorithm.Value,
        BenOrAlgorithm.Value,
        CoordinatorAlgorithm.Value,
        ChainAlgorithm.Value,
        StakeAlgorithm.Value,
        FirstComeAlgorithm.Value,
        LaiYangAlgorithm.Value,
        PingPongAlgorithm.Value,
        WaitForAllAlgorithm.Value,
    ];
}
