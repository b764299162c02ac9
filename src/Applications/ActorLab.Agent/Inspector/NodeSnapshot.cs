#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>One actor system at one moment. Nodes have the lab's names. A part that cannot be read is null or empty.</summary>
/// <param name="Node">Whose snapshot it is.</param>
/// <param name="Uid">Akka's number for this incarnation.</param>
/// <param name="At">By the node's clock, in microseconds since 1970. Countdowns start from here.</param>
/// <param name="Settings">Those that explain its waits.</param>
/// <param name="Gossip">Without members before the node has joined, and after it has ended.</param>
public sealed record NodeSnapshot(string Node, long Uid, long At, SettingsView Settings, GossipView Gossip)
{
    /// <summary>Whether its cluster extension has shut down. Such an actor system never joins again.</summary>
    public bool HasEnded { get; init; }

    /// <summary>Whether its coordinated shutdown has begun.</summary>
    public bool IsShuttingDown { get; init; }

    /// <summary>Null once it has joined.</summary>
    public JoinView? Joining { get; init; }

    public HeartbeatView[] Heartbeats { get; init; } = [];

    /// <summary>Null unless the downing provider is Akka's split-brain resolver.</summary>
    public ResolverView? Resolver { get; init; }

    public RefusedPeer[] Refused { get; init; } = [];

    public ManagerView[] Singletons { get; init; } = [];

    public ProxyView[] Proxies { get; init; } = [];

    public RegionView[] Regions { get; init; } = [];

    public CoordinatorView[] Coordinators { get; init; } = [];

    /// <summary>The journals whose circuit breaker is open, by their sections in the settings.</summary>
    public string[] OpenBreakers { get; init; } = [];

    /// <summary>The fullest first. A large system is searched in parts, so a full mailbox can take some snapshots to appear.</summary>
    public MailboxView[] Mailboxes { get; init; } = [];

    /// <summary>How often a supervisor has restarted an actor.</summary>
    public long Restarts { get; init; }

    public long DeadLetters { get; init; }

    /// <summary>Null in a frame, which has the events of all nodes in one list.</summary>
    public NodeNews? News { get; init; }
}

/// <param name="Downing"><c>none</c>, <c>auto-down</c>, <c>resolver</c>, or the class of another downing provider.</param>
/// <param name="HeartbeatMillis">The interval between heartbeats.</param>
/// <param name="Threshold">The phi at which a peer becomes unreachable.</param>
/// <param name="RemovalMarginMillis">How long singletons and shards wait after their node was removed.</param>
/// <param name="Minimums">How many members must have joined before any is moved to Up.</param>
public sealed record SettingsView(
    string Downing, long HeartbeatMillis, double Threshold, long RemovalMarginMillis, MemberMinimum[] Minimums);

public sealed record MemberMinimum(int Count, string? Role = null);

/// <summary>The membership as one node knows it.</summary>
public sealed record GossipView(GossipMember[] Members)
{
    public string? Leader { get; init; }

    /// <summary>Among the members that are Up or Leaving, whatever their roles are.</summary>
    public string? Oldest { get; init; }

    /// <summary>The counters of the vector clock, such as <c>4.1.2</c>. Two sides of a partition can have the same ones.</summary>
    public string? Version { get; init; }

    /// <summary>Akka's own answer. The leader promotes and removes members only while it is true.</summary>
    public bool? HasConverged { get; init; }

    /// <summary>The members that are known to have seen this version.</summary>
    public string[] SeenBy { get; init; } = [];

    public Suspicion[] Suspicions { get; init; } = [];

    public Blocker[] Blockers { get; init; } = [];
}

/// <summary>A member. Its status is Akka's word, such as <c>WeaklyUp</c>. The lower its up number is, the older it is.</summary>
public sealed record GossipMember(
    string Node, string Address, long Uid, string Status, bool IsReachable, string[] Roles, string Version, int? UpNumber = null);

/// <summary>One member finds another unreachable.</summary>
public sealed record Suspicion(string Observer, string Subject);

/// <summary>A member that prevents convergence: it is unreachable, or else not known to have seen the newest gossip.</summary>
public sealed record Blocker(string Node, bool IsUnreachable);

/// <param name="Seeds">The seed nodes, in their order.</param>
/// <param name="IsAskingSeeds">False once a seed has offered to let it in, or if there are no seeds.</param>
/// <param name="FoundsInMillis">When the first seed will stop waiting for the others, and form a cluster alone.</param>
public sealed record JoinView(string[] Seeds, bool IsAskingSeeds, long? FoundsInMillis = null);

/// <summary>A monitored peer, and the time since its last heartbeat. Phi soon becomes infinite, so it is capped.</summary>
public sealed record HeartbeatView(string Peer, long SilentMillis, double Phi)
{
    public const double MaxPhi = 99;
}

/// <param name="Strategy">As in the settings, such as <c>keep-majority</c>.</param>
/// <param name="StableAfterMillis">The whole length of a countdown.</param>
/// <param name="IsResponsible">Whether this node decides for its side.</param>
public sealed record ResolverView(string Strategy, long StableAfterMillis, bool IsResponsible)
{
    /// <summary>Only members with this role count.</summary>
    public string? Role { get; init; }

    /// <summary>Null if there is nothing to decide. The resolver looks once a second, so it can stay at zero for that long.</summary>
    public long? DecidesInMillis { get; init; }

    /// <summary>The countdown of <c>down-all-when-unstable</c>, which changes of reachability do not reset.</summary>
    public long? DownsAllInMillis { get; init; }

    /// <summary>What the strategy answers if it is asked now, such as <c>DownUnreachable</c>.</summary>
    public string? WouldDecide { get; init; }

    /// <summary>The facts behind <see cref="WouldDecide"/>.</summary>
    public ResolverCase? Case { get; init; }
}

/// <summary>What a resolver knows when it decides.</summary>
/// <param name="Downs">Whom it downs. Under <c>lease-majority</c>, that is if it gets the lease.</param>
/// <param name="Counted">The members that are Up or Leaving, and have the strategy's role.</param>
/// <param name="Unreachable">Whatever their status is, and with those that are Down.</param>
public sealed record ResolverCase(string[] Downs, string[] Counted, string[] Unreachable)
{
    /// <summary>The counted member with the lowest address, or under <c>keep-oldest</c> the oldest.</summary>
    public string? First { get; init; }

    /// <summary>The members with the role that are joining or leaving. The other side may count them differently.</summary>
    public string[] Changing { get; init; } = [];

    /// <summary>Akka concludes this from <see cref="Suspicions"/> and <see cref="SeenBy"/>. No link need be broken.</summary>
    public string[] IndirectlyConnected { get; init; } = [];

    public Suspicion[] Suspicions { get; init; } = [];

    public string[] SeenBy { get; init; } = [];

    public int? QuorumSize { get; init; }

    public bool DownIfAlone { get; init; }
}

/// <summary>A peer to which remoting sends nothing: a quarantined incarnation, or an address that is gated for a while.</summary>
public sealed record RefusedPeer(string Peer, long? QuarantinedUid = null, long? GatedMillis = null);

/// <param name="Path">Of the singleton manager; the same on every node.</param>
/// <param name="State">Akka's word, such as <c>Oldest</c>, <c>Younger</c>, <c>BecomingOldest</c> or <c>HandingOver</c>.</param>
/// <param name="Runs">Whether the singleton lives here.</param>
public sealed record ManagerView(string Path, string State, bool Runs)
{
    public string? Role { get; init; }

    /// <summary>An older member that must hand over, or be removed, before this node takes over.</summary>
    public string? WaitsFor { get; init; }

    /// <summary>The member that a manager in the state <c>WasOldest</c> asks to take over.</summary>
    public string? OffersTo { get; init; }

    /// <summary>What is left of the removal margin, once all older members are removed.</summary>
    public long? StartsInMillis { get; init; }

    /// <summary>True while the singleton is a backoff supervisor without a child; otherwise null.</summary>
    public bool? IsBackingOff { get; init; }
}

/// <summary>A proxy of the singleton whose manager has this path. It buffers messages while it has no target node.</summary>
public sealed record ProxyView(string Singleton, int? Buffered = null, string? Target = null)
{
    /// <summary>It looks for the singleton on the oldest member with this role.</summary>
    public string? Role { get; init; }
}

/// <summary>A shard region. The counts cover all its shards, also if there are too many to list.</summary>
public sealed record RegionView(string Name, bool IsProxy, int ShardCount, int Entities, ShardView[] Shards)
{
    public string? Role { get; init; }

    /// <summary>The node of the coordinator that it is registered with.</summary>
    public string? Coordinator { get; init; }

    public int? Buffered { get; init; }
}

/// <summary>A shard, with the names of a few of its entities.</summary>
public sealed record ShardView(string Id, int Entities, string[] Names);

/// <summary>A shard coordinator. Moving shards are being stopped, for a rebalance or because their region shuts down.</summary>
public sealed record CoordinatorView(string Region, string[] Moving, Allocation[] Allocations)
{
    /// <summary>How many regions must register before it places any shard; null once there were enough.</summary>
    public int? NeededRegions { get; init; }

    /// <summary>Whether it keeps its state in Distributed Data, and not in a journal.</summary>
    public bool IsReplicated { get; init; }

    /// <summary>Of Akka's default allocation strategy; null with any other.</summary>
    public int? RebalanceThreshold { get; init; }

    /// <summary><c>rebalance-absolute-limit</c>, if that has selected Akka's newer strategy.</summary>
    public int? RebalanceLimit { get; init; }
}

/// <summary>How many shards a coordinator has given to a node's region, and whether it knows that this region has ended.</summary>
public sealed record Allocation(string Node, int Shards, bool HasEnded);

public sealed record MailboxView(string Path, int Queued);
