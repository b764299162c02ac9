#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>
/// The optional rows of <see cref="AkkaInternals"/>, which the inspector reads with <see cref="AkkaMember.Peek"/>. A missing member leaves
/// its part of a snapshot blank.
/// </summary>
internal static class Inspected
{
    private const string Clustering = "Akka.Cluster";
    private const string Remoting = "Akka.Remote";
    private const string Sharding = "Akka.Cluster.Sharding";
    private const string Tools = "Akka.Cluster.Tools";
    private const string Streams = "Akka.Streams";
    private const string Scheduler = "Actor.HashedWheelTimerScheduler";
    private const string Timer = Scheduler + "+SchedulerRegistration";
    private const string Fusing = "Implementation.Fusing";
    private const string Resolver = "SBR.SplitBrainResolverBase";
    private const string ResolverChanges = Resolver + "+ReachabilityChangedStats";
    private const string Manager = "Singleton.ClusterSingletonManager";

    // Actors.
    public static readonly AkkaMember Instance = Row("Akka", "Actor.ActorCell", "Actor", "ActorBase");
    public static readonly AkkaMember Children =
        Row("Akka", "Actor.Internal.ChildrenContainerBase", "InternalChildren", "IImmutableDictionary`2");
    public static readonly AkkaMember IsRecovering = Row("Akka.Persistence", "Eventsourced", "IsRecovering", "Boolean");
    public static readonly AkkaMember LastEvent = Row("Akka.Persistence", "Eventsourced", "LastSequenceNr", "Int64");
    public static readonly AkkaMember JournalBreaker = Row("Akka.Persistence", "Journal.AsyncWriteJournal", "_breaker", "CircuitBreaker");

    // Timers.
    public static readonly AkkaMember Wheel = Row("Akka", Scheduler, "_wheel", "Bucket[]");
    public static readonly AkkaMember WheelStart = Row("Akka", Scheduler, "_startTime", "Int64");
    public static readonly AkkaMember FirstTimer = Row("Akka", $"{Scheduler}+Bucket", "_head", "SchedulerRegistration");
    public static readonly AkkaMember NextTimer = Row("Akka", Timer, "Next", "SchedulerRegistration");
    public static readonly AkkaMember TimerAction = Row("Akka", Timer, "Action", "IRunnable");
    public static readonly AkkaMember TimerDeadline = Row("Akka", Timer, "Deadline", "Int64");
    public static readonly AkkaMember TimerRepeats = Row("Akka", Timer, "Repeat", "Boolean");
    public static readonly AkkaMember TimerIsCancelled = Row("Akka", Timer, "Cancelled", "Boolean");
    public static readonly AkkaMember TimerReceiver = Row("Akka", $"{Scheduler}+ScheduledTell", "_receiver", "ICanTell");
    public static readonly AkkaMember TimerMessage = Row("Akka", $"{Scheduler}+ScheduledTell", "_message", "Object");
    public static readonly AkkaMember RunnableAction = Row("Akka", "Dispatch.ActionRunnable", "_action", "Action");

    // The record of messages.
    public static readonly AkkaMember InternalStash = Row("Akka.Persistence", "Eventsourced", "_internalStash", "IStash");
    public static readonly AkkaMember JournalBatch = Row("Akka.Persistence", "Eventsourced", "_journalBatch", "List`1");
    public static readonly AkkaMember LastStashed = Row("Akka", "Actor.Internal.AbstractStash", "_currentEnvelopeId", "Int32");
    public static readonly AkkaMember RemoteRecipient = Row(Remoting, "EndpointManager+Send", "Recipient", "RemoteActorRef");
    public static readonly AkkaMember EndpointPeer = Row(Remoting, "EndpointActor", "RemoteAddress", "Address");
    public static readonly AkkaMember WriterBuffer = Row(Remoting, "EndpointWriter", "_buffer", "LinkedList`1");
    public static readonly AkkaMember UrgentBuffer = Row(Remoting, "EndpointWriter", "_prioBuffer", "LinkedList`1");
    public static readonly AkkaMember StreamShells = Row(Streams, $"{Fusing}.ActorGraphInterpreter", "_activeInterpreters", "ISet`1");
    public static readonly AkkaMember StreamLogics = Row(Streams, $"{Fusing}.GraphInterpreterShell", "_logics", "GraphStageLogic[]");
    public static readonly AkkaMember StreamConnections = Row(Streams, $"{Fusing}.GraphInterpreterShell", "_connections", "Connection[]");
    public static readonly AkkaMember StreamAssembly = Row(Streams, $"{Fusing}.GraphInterpreterShell", "_assembly", "GraphAssembly");
    public static readonly AkkaMember StreamParts = Row(
        Streams, $"{Fusing}.GraphAssembly", "Stages", "IGraphStageWithMaterializedValue`2[]");
    public static readonly AkkaMember ConnectionSource = Row(
        Streams, $"{Fusing}.GraphInterpreter+Connection", "OutOwner", "GraphStageLogic");
    public static readonly AkkaMember ConnectionTarget = Row(
        Streams, $"{Fusing}.GraphInterpreter+Connection", "InOwner", "GraphStageLogic");
    public static readonly AkkaMember ConnectionState = Row(Streams, $"{Fusing}.GraphInterpreter+Connection", "PortState", "Int32");

    // Gossip and joining.
    public static readonly AkkaMember Membership = Row(Clustering, "ClusterCoreDaemon", "_membershipState", "MembershipState");
    public static readonly AkkaMember ConfirmedExits = Row(Clustering, "ClusterCoreDaemon", "_exitingConfirmed", "ImmutableHashSet`1");
    public static readonly AkkaMember Seeds = Row(Clustering, "ClusterCoreDaemon", "_seedNodes", "ImmutableList`1");
    public static readonly AkkaMember SeedProcess = Row(Clustering, "ClusterCoreDaemon", "_seedNodeProcess", "IActorRef");
    public static readonly AkkaMember FoundingDeadline = Row(Clustering, "FirstSeedNodeProcess", "_timeout", "Deadline");
    public static readonly AkkaMember CopyMembership = Row(Clustering, "MembershipState", "Copy", "Gossip,UniqueAddress");
    public static readonly AkkaMember Convergence = Row(Clustering, "MembershipState", "Convergence", "IImmutableSet`1");
    public static readonly AkkaMember Leader = Row(Clustering, "MembershipState", "Leader", "UniqueAddress");
    public static readonly AkkaMember LatestGossip = Row(Clustering, "MembershipState", "LatestGossip", "Gossip");
    public static readonly AkkaMember Reachability = Row(Clustering, "MembershipState", "DcReachability", "Reachability");
    public static readonly AkkaMember Members = Row(Clustering, "Gossip", "Members", "ImmutableSortedSet`1");
    public static readonly AkkaMember SeenBy = Row(Clustering, "Gossip", "SeenBy", "ImmutableHashSet`1");
    public static readonly AkkaMember VectorClock = Row(Clustering, "Gossip", "Version", "VectorClock");
    public static readonly AkkaMember ClockEntries = Row(Clustering, "VectorClock", "Versions", "ImmutableSortedDictionary`2");
    public static readonly AkkaMember UpNumber = Row(Clustering, "Member", "UpNumber", "Int32");
    public static readonly AkkaMember Observations = Row(Clustering, "Reachability", "Records", "ImmutableList`1");
    public static readonly AkkaMember Observer = Row(Clustering, "Reachability+Record", "Observer", "UniqueAddress");
    public static readonly AkkaMember Observed = Row(Clustering, "Reachability+Record", "Subject", "UniqueAddress");
    public static readonly AkkaMember ObservedStatus = Row(Clustering, "Reachability+Record", "Status", "ReachabilityStatus");

    // Failure detectors, and the peers that remoting refuses.
    public static readonly AkkaMember Detectors =
        Row(Remoting, "DefaultFailureDetectorRegistry`1", "ResourceToFailureDetector", "ImmutableDictionary`2");
    public static readonly AkkaMember Phi = Row(Remoting, "PhiAccrualFailureDetector", "CurrentPhi", "Double");
    public static readonly AkkaMember DetectorClock = Row(Remoting, "PhiAccrualFailureDetector", "_clock", "Clock");
    public static readonly AkkaMember DetectorState = Row(Remoting, "PhiAccrualFailureDetector", "State", "AccrualState");
    public static readonly AkkaMember LastHeartbeat =
        Row(Remoting, "PhiAccrualFailureDetector+AccrualState", "TimeStamp", "Nullable`1");
    public static readonly AkkaMember Endpoints = Row(Remoting, "EndpointManager", "_endpoints", "EndpointRegistry");
    public static readonly AkkaMember Policies = Row(Remoting, "EndpointRegistry", "_addressToWritable", "Dictionary`2");
    public static readonly AkkaMember GatedUntil = Row(Remoting, "EndpointManager+Gated", "TimeOfRelease", "Deadline");
    public static readonly AkkaMember QuarantinedUid = Row(Remoting, "EndpointManager+Quarantined", "Uid", "Int32");

    // The split-brain resolver.
    public static readonly AkkaMember StableDeadline = Row(Clustering, Resolver, "_stableDeadline", "Deadline");
    public static readonly AkkaMember StableAfter = Row(Clustering, Resolver, "StableAfter", "TimeSpan");
    public static readonly AkkaMember UnstableAfter = Row(Clustering, Resolver, "DownAllWhenUnstable", "TimeSpan");
    public static readonly AkkaMember IsResponsible = Row(Clustering, Resolver, "IsResponsible", "Boolean");
    public static readonly AkkaMember Strategy = Row(Clustering, Resolver, "Strategy", "DowningStrategy");
    public static readonly AkkaMember Changes = Row(Clustering, Resolver, "_reachabilityChangedStats", "ReachabilityChangedStats");
    public static readonly AkkaMember ChangeCount = Row(Clustering, ResolverChanges, "ChangeCount", "Int64");
    public static readonly AkkaMember FirstChange = Row(Clustering, ResolverChanges, "FirstChangeTimestamp", "DateTime");
    public static readonly AkkaMember StrategyRole = Row(Clustering, "SBR.DowningStrategy", "Role", "String");
    public static readonly AkkaMember AllMembers = Row(Clustering, "SBR.DowningStrategy", "AllMembers", "ImmutableSortedSet`1");
    public static readonly AkkaMember CountedMembers = Row(Clustering, "SBR.DowningStrategy", "MembersWithRole", "ImmutableSortedSet`1");
    public static readonly AkkaMember Unreachable = Row(Clustering, "SBR.DowningStrategy", "Unreachable", "ImmutableHashSet`1");
    public static readonly AkkaMember IndirectlyConnected =
        Row(Clustering, "SBR.DowningStrategy", "IndirectlyConnected", "ImmutableHashSet`1");
    public static readonly AkkaMember StrategySeenBy = Row(Clustering, "SBR.DowningStrategy", "SeenBy", "ImmutableHashSet`1");
    public static readonly AkkaMember StrategyReachability = Row(Clustering, "SBR.DowningStrategy", "Reachability", "Reachability");
    public static readonly AkkaMember Decide = Row(Clustering, "SBR.DowningStrategy", "Decide");
    public static readonly AkkaMember NodesToDown = Row(Clustering, "SBR.DowningStrategy", "NodesToDown", "IDecision");
    public static readonly AkkaMember QuorumSize = Row(Clustering, "SBR.StaticQuorum", "QuorumSize", "Int32");
    public static readonly AkkaMember DownIfAlone = Row(Clustering, "SBR.KeepOldest", "DownIfAlone", "Boolean");

    // Singletons.
    public static readonly AkkaMember ManagerState = Row(Tools, Manager, "StateName", "ClusterSingletonState");
    public static readonly AkkaMember ManagerData = Row(Tools, Manager, "StateData", "IClusterSingletonData");
    public static readonly AkkaMember RemovalMargin = Row(Tools, Manager, "_removalMargin", "TimeSpan");
    public static readonly AkkaMember ManagerRole = Row(Tools, "Singleton.ClusterSingletonManagerSettings", "Role", "String");
    public static readonly AkkaMember PreviousOldest = Row(Tools, "Singleton.BecomingOldestData", "PreviousOldest", "ImmutableList`1");
    public static readonly AkkaMember NewOldest = Row(Tools, "Singleton.WasOldestData", "NewOldest", "UniqueAddress");
    public static readonly AkkaMember ProxySettings =
        Row(Tools, "Singleton.ClusterSingletonProxy", "_settings", "ClusterSingletonProxySettings");
    public static readonly AkkaMember ProxyRole = Row(Tools, "Singleton.ClusterSingletonProxySettings", "Role", "String");
    public static readonly AkkaMember ProxyPath = Row(Tools, "Singleton.ClusterSingletonProxy", "_singletonPath", "String[]");
    public static readonly AkkaMember ProxyTarget = Row(Tools, "Singleton.ClusterSingletonProxy", "_singleton", "IActorRef");
    public static readonly AkkaMember ProxyBuffer = Row(Tools, "Singleton.ClusterSingletonProxy", "_buffer", "Queue`1");

    // Sharding.
    public static readonly AkkaMember RegionName = Row(Sharding, "ShardRegion", "_typeName", "String");
    public static readonly AkkaMember EntityProps = Row(Sharding, "ShardRegion", "_entityProps", "Func`2");
    public static readonly AkkaMember RegionRole = Row(Sharding, "ClusterShardingSettings", "Role", "String");
    public static readonly AkkaMember RegionCoordinator = Row(Sharding, "ShardRegion", "_coordinator", "IActorRef");
    public static readonly AkkaMember RegionBuffers = Row(Sharding, "ShardRegion", "_shardBuffers", "MessageBufferMap`1");
    public static readonly AkkaMember BufferedCount = Row("Akka", "Util.MessageBufferMap`1", "TotalCount", "Int32");
    public static readonly AkkaMember ReplicatedCoordinator = Row(Sharding, "DDataShardCoordinator", "_baseImpl", "ShardCoordinator");
    public static readonly AkkaMember PersistentCoordinator =
        Row(Sharding, "PersistentShardCoordinator", "_baseImpl", "ShardCoordinator");
    public static readonly AkkaMember CoordinatorName = Row(Sharding, "ShardCoordinator", "TypeName", "String");
    public static readonly AkkaMember MovingShards = Row(Sharding, "ShardCoordinator", "_rebalanceInProgress", "ImmutableDictionary`2");
    public static readonly AkkaMember EndedRegions =
        Row(Sharding, "ShardCoordinator", "_regionTerminationInProgress", "ImmutableHashSet`1");
    public static readonly AkkaMember NeededRegions = Row(Sharding, "ShardCoordinator", "_minMembers", "Int32");
    public static readonly AkkaMember HadAllRegions = Row(Sharding, "ShardCoordinator", "_allRegionsRegistered", "Boolean");
    public static readonly AkkaMember AllocationStrategy =
        Row(Sharding, "ShardCoordinator", "AllocationStrategy", "IShardAllocationStrategy");
    public static readonly AkkaMember RebalanceThreshold = Row(Sharding, "LeastShardAllocationStrategy", "_rebalanceThreshold", "Int32");
    public static readonly AkkaMember RebalanceLimit = Row(Sharding, "Internal.LeastShardAllocationStrategy", "_absoluteLimit", "Int32");
    public static readonly AkkaMember CoordinatorState = Row(Sharding, "ShardCoordinator", "State", "CoordinatorState");
    public static readonly AkkaMember Allocations =
        Row(Sharding, "ShardCoordinator+CoordinatorState", "Regions", "IImmutableDictionary`2");

    private static AkkaMember Row(string assembly, string type, string name, string shape = "") =>
        new(AkkaUse.Inspector, assembly, type, name, shape);
}
