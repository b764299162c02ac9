#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>What has happened on a node since a cursor, as far as the node still remembers. The oldest comes first.</summary>
/// <param name="Cursor">Where the next question goes on. It also grows from one incarnation to the next.</param>
/// <param name="Events">With the lines of Akka's log.</param>
/// <param name="Entities">Only the latest few.</param>
public sealed record NodeNews(long Cursor, NodeEvent[] Events, EntityStep[] Entities);

/// <summary>The constants are its kinds. Each says what the subject and the detail are.</summary>
public sealed record NodeEvent(long Number, long At, string Kind, string Subject, string Detail)
{
    /// <summary>A member, and its new status.</summary>
    public const string Member = "member";

    /// <summary>A member, and <c>reachable</c> or <c>unreachable</c>.</summary>
    public const string Reachability = "reachability";

    /// <summary>The new leader.</summary>
    public const string Leader = "leader";

    /// <summary>The peer that this node has quarantined.</summary>
    public const string Quarantine = "quarantine";

    /// <summary>This node's cluster extension has shut down. It has no subject.</summary>
    public const string Ended = "ended";

    /// <summary>The path of the manager, and <c>started</c> or <c>stopped</c>.</summary>
    public const string Singleton = "singleton";

    /// <summary>A region, and the shard that has started in it.</summary>
    public const string Shard = "shard";

    /// <summary>The path of an actor, and the type of the exception.</summary>
    public const string Restart = "restart";

    /// <summary>The level, and the text.</summary>
    public const string Log = "log";

    /// <summary>Of the subject, if that is a node.</summary>
    public string? Address { get; init; }

    /// <inheritdoc cref="Address"/>
    public long? Uid { get; init; }

    /// <summary>The cluster role of a singleton.</summary>
    public string? Role { get; init; }

    /// <summary>With a warning of the split-brain resolver: its state as it logged the line, before it acted.</summary>
    public ResolverView? Resolver { get; init; }
}

/// <summary>An entity has <c>started</c>, <c>recovered</c>, <c>restarted</c> or <c>stopped</c> on a node.</summary>
public sealed record EntityStep(long At, string Node, string Region, string Shard, string Entity, string Kind)
{
    /// <summary>
    /// The sequence number of a persistent entity. Akka announces no recovery, so the next snapshot notices it, and the number can include
    /// events that were written since.
    /// </summary>
    public long? LastEvent { get; init; }
}

/// <summary>What a node knows of one entity at a time. The path is null unless the entity lives there.</summary>
public sealed record EntityReport(long At, EntityStep[] Steps, string? Path = null, long? LastEvent = null, bool IsRecovering = false);
