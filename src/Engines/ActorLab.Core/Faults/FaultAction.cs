using System.Text.Json.Serialization;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>One fault to inject, or the end of one, as data.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(Crash))]
[MemoryPackUnion(1, typeof(PowerCut))]
[MemoryPackUnion(2, typeof(Restart))]
[MemoryPackUnion(3, typeof(RestartAll))]
[MemoryPackUnion(4, typeof(Cut))]
[MemoryPackUnion(5, typeof(Flap))]
[MemoryPackUnion(6, typeof(Heal))]
[MemoryPackUnion(7, typeof(Lose))]
[MemoryPackUnion(8, typeof(Duplicate))]
[MemoryPackUnion(9, typeof(Messages))]
[MemoryPackUnion(10, typeof(Slow))]
[MemoryPackUnion(11, typeof(Pause))]
[MemoryPackUnion(12, typeof(Resume))]
[MemoryPackUnion(13, typeof(BitRot))]
[MemoryPackUnion(14, typeof(Repair))]
[MemoryPackUnion(15, typeof(Clock))]
[MemoryPackUnion(16, typeof(SetLinks))]
[MemoryPackUnion(17, typeof(Journal))]
[MemoryPackUnion(18, typeof(CrashAtWrite))]
[MemoryPackUnion(19, typeof(Stop))]
[MemoryPackUnion(20, typeof(Service))]
[MemoryPackUnion(21, typeof(Database))]
[MemoryPackUnion(22, typeof(Plugin))]
[MemoryPackUnion(23, typeof(Deploy))]
[MemoryPackUnion(24, typeof(HostFault))]
[MemoryPackUnion(25, typeof(RedisFault))]
[JsonPolymorphic(TypeDiscriminatorPropertyName = "do")]
[JsonDerivedType(typeof(Crash), "crash")]
[JsonDerivedType(typeof(PowerCut), "powerCut")]
[JsonDerivedType(typeof(Restart), "restart")]
[JsonDerivedType(typeof(RestartAll), "restartAll")]
[JsonDerivedType(typeof(Cut), "cut")]
[JsonDerivedType(typeof(Flap), "flap")]
[JsonDerivedType(typeof(Heal), "heal")]
[JsonDerivedType(typeof(Lose), "lose")]
[JsonDerivedType(typeof(Duplicate), "duplicate")]
[JsonDerivedType(typeof(Messages), "messages")]
[JsonDerivedType(typeof(Slow), "slow")]
[JsonDerivedType(typeof(Pause), "pause")]
[JsonDerivedType(typeof(Resume), "resume")]
[JsonDerivedType(typeof(BitRot), "bitRot")]
[JsonDerivedType(typeof(Repair), "repair")]
[JsonDerivedType(typeof(Clock), "clock")]
[JsonDerivedType(typeof(SetLinks), "links")]
[JsonDerivedType(typeof(Journal), "journal")]
[JsonDerivedType(typeof(CrashAtWrite), "crashAtWrite")]
[JsonDerivedType(typeof(Stop), "stop")]
[JsonDerivedType(typeof(Service), "service")]
[JsonDerivedType(typeof(Database), "database")]
[JsonDerivedType(typeof(Plugin), "plugin")]
[JsonDerivedType(typeof(Deploy), "deploy")]
[JsonDerivedType(typeof(HostFault), "host")]
[JsonDerivedType(typeof(RedisFault), "redis")]
public abstract partial record FaultAction
{
    private FaultAction()
    {
    }

    /// <summary>Crashes a node, which loses everything not yet synced to disk. A node that is already down stays down.</summary>
    [MemoryPackable]
    public sealed partial record Crash(NodeId Node) : FaultAction, IOfNode
    {
        /// <summary>
        /// What happens to the writes in progress at the crash. For roles that are not listed, the host decides at random.
        /// </summary>
        public Seq<WriteLoss> Losses { get; init; }
    }

    /// <summary>Crashes every node at once.</summary>
    [MemoryPackable]
    public sealed partial record PowerCut : FaultAction
    {
        /// <inheritdoc cref="Crash.Losses" />
        public Seq<WriteLoss> Losses { get; init; }
    }

    /// <summary>
    /// Restarts a crashed node from its disk. The node stays down if the disk's checksum does not match. A running node is unaffected.
    /// </summary>
    [MemoryPackable]
    public sealed partial record Restart(NodeId Node) : FaultAction, IOfNode;

    [MemoryPackable]
    public sealed partial record RestartAll : FaultAction;

    /// <summary>Cuts exactly these links, replacing any earlier cuts.</summary>
    [MemoryPackable]
    public sealed partial record Cut(Set<Link> Links) : FaultAction;

    /// <summary>Alternately cuts and restores these links, for one period each, replacing any earlier cuts.</summary>
    [MemoryPackable]
    public sealed partial record Flap(Set<Link> Links, TimeSpan Period) : FaultAction;

    [MemoryPackable]
    public sealed partial record Heal : FaultAction;

    /// <summary>Sets the probability, from 0 to 1, that a message between nodes is lost.</summary>
    [MemoryPackable]
    public sealed partial record Lose(double Probability) : FaultAction;

    /// <summary>Sets the probability, from 0 to 1, that a message between nodes arrives twice.</summary>
    [MemoryPackable]
    public sealed partial record Duplicate(double Probability) : FaultAction;

    /// <summary>Sets the faults of messages between nodes. Each link uses the first rule that matches it.</summary>
    [MemoryPackable]
    public sealed partial record Messages(Seq<LinkFaults> Rules) : FaultAction;

    /// <summary>Replaces all link rules with these.</summary>
    [MemoryPackable]
    public sealed partial record SetLinks(Seq<LinkRule> Rules) : FaultAction;

    /// <summary>Sets an extra delay for every message to or from a node.</summary>
    [MemoryPackable]
    public sealed partial record Slow(NodeId Node, Wait By) : FaultAction, IOfNode;

    /// <summary>Pauses a node. Its messages and timers queue up in order until it resumes.</summary>
    [MemoryPackable]
    public sealed partial record Pause(NodeId Node) : FaultAction, IOfNode;

    /// <summary>Resumes a paused node, which first handles its queued messages and timers in order.</summary>
    [MemoryPackable]
    public sealed partial record Resume(NodeId Node) : FaultAction, IOfNode;

    /// <summary>Flips a bit on a node's disk. The next boot detects the damage, and the node stays down until it is repaired.</summary>
    [MemoryPackable]
    public sealed partial record BitRot(NodeId Node) : FaultAction, IOfNode;

    /// <summary>Restores a node's damaged disk, as if from a mirror, so that its next boot finds the data as it was written.</summary>
    [MemoryPackable]
    public sealed partial record Repair(NodeId Node) : FaultAction, IOfNode;

    /// <summary>
    /// Sets a node's clock <see cref="Offset"/> away from true time, and makes it gain a further <see cref="DriftPerSecond"/> every second.
    /// </summary>
    [MemoryPackable]
    public sealed partial record Clock(NodeId Node, TimeSpan Offset, TimeSpan DriftPerSecond) : FaultAction, IOfNode;

    /// <summary>Sets the health of an application's journal on one node. With no delay and no failure, it is healthy again.</summary>
    /// <param name="Node">Whose calls to the journal are struck.</param>
    /// <param name="Delay">How much later writes are acknowledged.</param>
    /// <param name="Fails">Whether writes and recoveries fail.</param>
    [MemoryPackable]
    public sealed partial record Journal(NodeId Node, TimeSpan Delay = default, bool Fails = false) : FaultAction, IOfNode;

    /// <summary>An application's node crashes at its next write to the journal, unless a <see cref="Restart"/> comes first.</summary>
    /// <param name="Node">Which one.</param>
    /// <param name="IsStored">Whether that write is stored. It is never acknowledged.</param>
    [MemoryPackable]
    public sealed partial record CrashAtWrite(NodeId Node, bool IsStored = false) : FaultAction, IOfNode;

    /// <summary>An application's node is asked to end, as by SIGTERM, and stays down until a <see cref="Restart"/>.</summary>
    [MemoryPackable]
    public sealed partial record Stop(NodeId Node) : FaultAction, IOfNode;

    /// <summary>Sets the health of a service that an application's description has. With only its host, it is healthy again.</summary>
    /// <param name="Host">Its name, such as <c>payments.example</c>.</param>
    /// <param name="Delay">How much later it answers.</param>
    /// <param name="IsDown">Whether it refuses connections.</param>
    /// <param name="LosesAnswers">Whether it does the work, and then resets the connection.</param>
    [MemoryPackable]
    public sealed partial record Service(
        string Host, TimeSpan Delay = default, bool IsDown = false, bool LosesAnswers = false) : FaultAction;

    /// <summary>Begins or ends a fault of the lab's own PostgreSQL.</summary>
    /// <param name="Trouble">What happens.</param>
    /// <param name="Node">Whose connections are struck; null for those of all nodes.</param>
    /// <param name="Delay">How late, for the troubles that delay something.</param>
    /// <param name="IsOver">Whether it ends the fault with the same trouble and node.</param>
    [MemoryPackable]
    public sealed partial record Database(
        DatabaseTrouble Trouble, NodeId? Node = null, TimeSpan Delay = default, bool IsOver = false) : FaultAction;

    /// <summary>Begins or ends a fault of one of Akka's plug-ins on an application's node.</summary>
    /// <param name="Trouble">What happens.</param>
    /// <param name="Node">The node whose plug-in is struck.</param>
    /// <param name="Delay">How late, for the troubles that delay something.</param>
    /// <param name="IsOver">Whether it ends the fault with the same trouble and node.</param>
    [MemoryPackable]
    public sealed partial record Plugin(
        PluginTrouble Trouble, NodeId Node, TimeSpan Delay = default, bool IsOver = false) : FaultAction, IOfNode;

    /// <summary>Changes the nodes of an application as an orchestrator would. It begins when the last such change is done.</summary>
    /// <param name="Step">What changes.</param>
    /// <param name="Node">The node that it begins with.</param>
    /// <param name="Grace">How long a node may take to stop before it is killed; null for 35 s.</param>
    [MemoryPackable]
    public sealed partial record Deploy(DeployStep Step, NodeId Node, TimeSpan? Grace = null) : FaultAction, IOfNode;

    /// <summary>Begins or ends a fault of the host on which a node of a simulated application runs.</summary>
    /// <param name="Trouble">What happens.</param>
    /// <param name="Node">The node on that host.</param>
    /// <param name="IsOver">Whether it ends the resets. A <see cref="Restart"/> ends the other troubles.</param>
    [MemoryPackable]
    public sealed partial record HostFault(HostTrouble Trouble, NodeId Node, bool IsOver = false) : FaultAction, IOfNode;

    /// <summary>Begins or ends a fault of the lab's own Redis.</summary>
    /// <param name="Trouble">What happens.</param>
    /// <param name="Delay">How late, for a slow one.</param>
    /// <param name="IsOver">Whether it ends the fault with the same trouble.</param>
    [MemoryPackable]
    public sealed partial record RedisFault(RedisTrouble Trouble, TimeSpan Delay = default, bool IsOver = false) : FaultAction;

    // Only commands ask for the following. No file holds them, so they have no tag above.

    /// <summary>Ends a node if it runs, and starts it.</summary>
    public sealed record Reboot(NodeId Node) : FaultAction, IOfNode;

    /// <summary>Lets a node run for only a share of the time. A share of 1 records the end of that.</summary>
    public sealed record Starve(NodeId Node, double Share) : FaultAction, IOfNode;

    /// <summary>Takes back a <see cref="CrashAtWrite"/> that has not happened.</summary>
    public sealed record Disarm(NodeId Node) : FaultAction, IOfNode;

    /// <summary>The action after which exactly these links are cut.</summary>
    public static FaultAction Cutting(Set<Link> links) => links.IsEmpty ? new Heal() : new Cut(links);
}

/// <summary>A <see cref="FaultAction"/> that strikes one node.</summary>
public interface IOfNode
{
    NodeId Node { get; }
}

/// <summary>What a crash did to one role's writes in progress.</summary>
/// <param name="Role">The role's address.</param>
/// <param name="Written">How many of the turns that were waiting for the disk reached it.</param>
/// <param name="Sent">How many of those turns' messages and reports were sent, in order, before the crash.</param>
/// <param name="Torn">How many bytes of the next record reached the disk. Its checksum shows that it is incomplete.</param>
/// <param name="Forgotten">How many acknowledged writes were lost because the disk lied about syncing them.</param>
[MemoryPackable]
public sealed partial record WriteLoss(Address Role, int Written, int Sent = 0, int Torn = 0, int Forgotten = 0);

/// <summary>A fault and the time at which it occurs, measured from the start of the run.</summary>
[MemoryPackable]
public sealed partial record ScriptedFault(
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] TimeSpan At, FaultAction Action);
