using ActorLab.Agent;
using ActorLab.Core;

namespace ActorLab.Inspection;

/// <summary>An Akka cluster at one moment. It needs no earlier frame. All times are microseconds on the frame's clock.</summary>
/// <param name="Now">When it was made.</param>
/// <param name="Nodes">One for each process.</param>
/// <param name="Singletons">With the coordinators of sharding.</param>
/// <param name="Explanation">What the cluster is waiting for, the most important first. It is never empty.</param>
/// <param name="Events">The latest ones, the newest first.</param>
/// <param name="Log">The tail of Akka's log on all nodes, the newest first.</param>
/// <param name="Entities">A sample of what entities did last, the newest first.</param>
public sealed record AkkaFrame(
    long Now, AkkaNode[] Nodes, SingletonFrame[] Singletons, AkkaSentence[] Explanation, AkkaEvent[] Events, AkkaLogLine[] Log,
    EntityStep[] Entities)
{
    /// <summary>The nodes that get little processor time. Only the frames of an application tell.</summary>
    public string[]? Starved { get; init; }

    /// <summary>The program's actors and messages; null unless they are recorded, and the page has asked for them.</summary>
    public ActorsFrame? Actors { get; init; }

    /// <summary>What the actors and the journal hold. Only the browser reads that, for a lesson.</summary>
    public HeldValue[]? Values { get; init; }

    /// <summary>What a reader's own actors have logged in the browser, the newest first; null for any other application.</summary>
    public AkkaLogLine[]? OwnLog { get; init; }

    /// <summary>What the browser knows of a reader's program; null for any other application.</summary>
    public ProgramFrame? Program { get; init; }

    /// <summary>The parts of the stage that a lesson has introduced so far; null to show all.</summary>
    public string[]? Parts { get; init; }
}

/// <param name="Replaced">What the lab has put in the place of the program's own settings, a sentence each.</param>
/// <param name="Reading">The nodes that wait for a line of input.</param>
/// <param name="Clients">How far the clients of its description are.</param>
public sealed record ProgramFrame(string[] Replaced, string[] Reading, ClientsPhase Clients)
{
    /// <summary>The first hop of the last request that the reader has sent; null for none, and in a browser.</summary>
    public int? TypedHop { get; init; }

    /// <summary>Whether it names no seed nodes, and has a node that the reader can still join to a cluster.</summary>
    public bool CanJoin { get; init; }

    /// <summary>What a reader must know about the times that the program may have printed; null if it has read no clock.</summary>
    public string? ClockRemark { get; init; }

    /// <summary>In a browser, the routes of the program's web servers.</summary>
    public Agent.RequestForm[]? Forms { get; init; }
}

public enum ClientsPhase
{
    /// <summary>The program has no description.</summary>
    None,

    /// <summary>The nodes do not serve yet.</summary>
    Waiting,
    Sending,

    /// <summary>The faults have ended. The nodes recover, and then the last reads are sent.</summary>
    Finishing,

    /// <summary>The whole history has been checked.</summary>
    Finished,
}

/// <param name="Node">Null for the journal, which is on no node.</param>
/// <param name="Part">Its kind, by which a lesson shows and highlights it.</param>
/// <param name="Name">Of what holds it.</param>
/// <param name="Text">A few words.</param>
/// <param name="Detail">Shown less prominently.</param>
public sealed record HeldValue(string? Node, string Part, string Name, string Text, string? Detail = null);

/// <param name="Name">Of the process.</param>
/// <param name="Life">What it is doing.</param>
/// <param name="IsStale">Whether it is paused or does not answer, so that its snapshot shows the past.</param>
/// <param name="View">Null while the process is down, and before its first answer.</param>
public sealed record AkkaNode(string Name, NodeState Life, bool IsStale, NodeSnapshot? View)
{
    /// <summary>Whether its program has no cluster, and so never has a view.</summary>
    public bool IsStandalone { get; init; }
}

public enum SingletonPhase
{
    Running,

    /// <summary>It was last seen on a node that is paused or silent, or such a node may have it.</summary>
    Unknown,

    /// <summary>It still runs, and has been asked to stop or is about to be.</summary>
    HandingOver,

    /// <summary>It runs nowhere, and the next oldest member waits to take over.</summary>
    TakingOver,

    Missing,

    /// <summary>It runs on several nodes at once.</summary>
    Duplicated,
}

/// <param name="Path">Of its managers.</param>
/// <param name="Phase">Of a hand-over, or whether it simply runs.</param>
/// <param name="Homes">The nodes on which it lives, also those that are paused.</param>
/// <param name="Buffered">The messages that wait for it in all proxies.</param>
public sealed record SingletonFrame(string Path, SingletonPhase Phase, string[] Homes, int Buffered)
{
    /// <summary>Managers with one path and different cluster roles have a singleton each.</summary>
    public string? Role { get; init; }

    /// <summary>The node that is about to take over.</summary>
    public string? Next { get; init; }

    /// <summary>The last offer of a hand-over, until the singleton starts again.</summary>
    public HandOverOffer? Offer { get; init; }

    /// <summary>Since when it runs nowhere; null if it runs, or if its end was not seen.</summary>
    public long? MissingSince { get; init; }

    /// <summary>How long it ran nowhere before its last start.</summary>
    public long? LastGapMillis { get; init; }
}

/// <summary>The node of a singleton has asked the next oldest member to take it.</summary>
public sealed record HandOverOffer(string From, string To);

/// <summary>What a sentence is about, the most important first.</summary>
public enum AkkaTopic
{
    SplitBrain,
    BlockedJoin,
    Downing,
    Detector,
    Membership,
    Singleton,
    Sharding,
    Gossip,
    Quarantine,

    /// <summary>There is nothing to wait for.</summary>
    Calm,

    /// <summary>A journal, a link or an actor that does not work as it should. The members need not notice that.</summary>
    Impairment,

    /// <summary>A node that takes no part.</summary>
    Outside,

    /// <summary>Shards that are spread unevenly. Requests do not wait for that.</summary>
    Balance,
}

/// <summary>A part of the explanation. It holds for the nodes of its side, or for all if the side is empty.</summary>
/// <remarks>Its subject is the node with which its text begins, if there is one.</remarks>
public sealed record AkkaSentence(AkkaTopic Topic, string[] Side, string Text, string? Subject = null);

public enum AkkaEventKind
{
    Member,
    Unreachable,
    Reachable,
    Leader,
    Decision,
    Quarantine,
    Singleton,
    Shards,
    Restart,
    Error,
}

/// <param name="Kind">For its colour on the time line.</param>
/// <param name="Label">A few words.</param>
/// <param name="Text">In plain sentences.</param>
public sealed record AkkaEvent(AkkaEventKind Kind, string Label, string Text)
{
    /// <summary>It counts from 1, and is the same in all frames.</summary>
    public long Number { get; init; }

    public long At { get; init; }

    /// <summary>The nodes that have reported it so far.</summary>
    public string[] SeenBy { get; init; } = [];

    /// <summary>What Akka logged about it, if anything.</summary>
    public AkkaLogLine? Log { get; init; }

    /// <summary>Whether the singleton that starts or stops is a shard coordinator.</summary>
    public bool IsOfCoordinator { get; init; }
}

/// <summary>A line of Akka's log. Its level is <c>info</c>, <c>warn</c> or <c>error</c>.</summary>
public sealed record AkkaLogLine(long At, string Node, string Level, string Text);
