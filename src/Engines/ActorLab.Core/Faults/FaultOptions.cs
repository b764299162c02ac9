namespace ActorLab.Core;

/// <summary>The shapes that a random partition can take. See also <see cref="Partition"/>.</summary>
public enum PartitionShape
{
    /// <summary>Two groups of random sizes.</summary>
    Split,

    /// <summary>One node is cut off from all the others, in both directions.</summary>
    Isolate,

    /// <summary>One link is cut in one direction.</summary>
    OneWay,

    /// <summary>Two halves that cannot reach each other, and one node that can reach both.</summary>
    Bridge,

    /// <summary>Each node can reach a majority, but no two nodes reach the same one.</summary>
    MajorityRing,

    /// <summary>One node is cut off and reconnected in quick succession.</summary>
    Flapping,
}

/// <summary>The random faults to inject into a run. All are off by default.</summary>
public sealed record FaultOptions
{
    public static readonly FaultOptions None = new();

    /// <summary>Every kind of fault that an algorithm with a disk should survive. It leaves out <see cref="DiskLies"/>.</summary>
    public static readonly FaultOptions All = new()
    {
        Messages = new MessageFaults
        {
            Drop = 0.01,
            Duplicate = 0.01,
            Reorder = 0.01,
            Corrupt = 0.002,
            Delay = new MessageDelay(Wait.Millis(0, 10), HasTail: true),
        },
        CrashEvery = TimeSpan.FromSeconds(2),
        SendsInCrash = 0.5,
        TornRecord = 0.5,
        BitRot = 0.01,
        PartitionEvery = TimeSpan.FromSeconds(2),
        Shapes = Seq.Of(Enum.GetValues<PartitionShape>()),
        SlowEvery = TimeSpan.FromSeconds(3),
        PauseEvery = TimeSpan.FromSeconds(3),
        ClockEvery = TimeSpan.FromSeconds(5),
    };

    /// <summary>
    /// Message loss, duplication, crashes, partitions and slow nodes, at rates that leave a majority connected most of the time.
    /// </summary>
    public static readonly FaultOptions Storm = new()
    {
        Loss = 0.01,
        Duplication = 0.01,
        CrashEvery = TimeSpan.FromSeconds(2),
        PartitionEvery = TimeSpan.FromSeconds(2),
        SlowEvery = TimeSpan.FromSeconds(3),
    };

    /// <summary>Faults for every message between nodes, in addition to <see cref="Loss"/> and <see cref="Duplication"/>.</summary>
    public MessageFaults Messages { get; init; } = MessageFaults.None;

    /// <summary>The probability, from 0 to 1, that a message between nodes is lost.</summary>
    public double Loss { get; init; }

    /// <summary>The probability, from 0 to 1, that a message between nodes arrives twice.</summary>
    public double Duplication { get; init; }

    /// <summary>The mean time between crashes; zero for none.</summary>
    public TimeSpan CrashEvery { get; init; }

    /// <summary>How long a crashed node stays down.</summary>
    public Wait Downtime { get; init; } = Wait.Millis(5, 1_500);

    /// <summary>The maximum number of nodes that may be down at the same time.</summary>
    public int MostDown { get; init; } = int.MaxValue;

    /// <summary>
    /// The fraction of crashes, from 0 to 1, that take down every node at once. It applies only if <see cref="MostDown"/> allows that.
    /// </summary>
    public double PowerCut { get; init; } = 0.1;

    /// <summary>
    /// The fraction of crashes, from 0 to 1, that are timed to hit during the node's next write. That is when a crash loses the most, and
    /// random timing rarely finds it.
    /// </summary>
    public double CrashInWrite { get; init; } = 0.5;

    /// <summary>
    /// The probability, from 0 to 1, that a crash between a write and its sends lets some of the messages out. Otherwise none is sent.
    /// </summary>
    public double SendsInCrash { get; init; }

    /// <summary>
    /// The probability, from 0 to 1, that a crash tears the record being written. Its checksum exposes it, and it is discarded.
    /// </summary>
    public double TornRecord { get; init; }

    /// <summary>
    /// The probability, from 0 to 1, that a crash loses a role's last acknowledged writes, as on a disk that lies about syncing.
    /// </summary>
    public double DiskLies { get; init; }

    /// <summary>
    /// The probability, from 0 to 1, that a bit flips on the disk of a crashed node. The node then stays down until it is repaired, even in
    /// the quiet period, so at most a minority of the nodes is affected.
    /// </summary>
    public double BitRot { get; init; }

    /// <summary>How long it takes to repair a disk after <see cref="BitRot"/>. No repairs happen in the quiet period.</summary>
    public Wait RepairAfter { get; init; } = Wait.Millis(3_000, 20_000);

    /// <summary>The mean time between pauses of a node; zero for none.</summary>
    public TimeSpan PauseEvery { get; init; }

    /// <summary>How long a paused node stays paused.</summary>
    public Wait PauseFor { get; init; } = Wait.Millis(20, 1_000);

    /// <summary>
    /// The mean time between clock faults; zero for none. Each gives one node's clock a new offset and drift. They stay within the
    /// simulator's clock error, so the interval that a role reads still contains the true time.
    /// </summary>
    public TimeSpan ClockEvery { get; init; }

    /// <summary>The mean time between partitions; zero for none. A new partition replaces the previous one.</summary>
    public TimeSpan PartitionEvery { get; init; }

    /// <summary>How long a partition lasts.</summary>
    public Wait PartitionFor { get; init; } = Wait.Millis(50, 2_000);

    public Seq<PartitionShape> Shapes { get; init; } =
    [
        PartitionShape.Split, PartitionShape.Isolate, PartitionShape.OneWay, PartitionShape.Bridge, PartitionShape.MajorityRing,
    ];

    /// <summary>How long a flapping link stays cut, and then how long it stays connected.</summary>
    public Wait FlapPeriod { get; init; } = Wait.Millis(5, 100);

    /// <summary>The mean time between periods in which all messages to and from one node are slow; zero for none.</summary>
    public TimeSpan SlowEvery { get; init; }

    /// <summary>How long a node's messages stay slow.</summary>
    public Wait SlowFor { get; init; } = Wait.Millis(50, 1_000);

    /// <summary>The extra delay of each message to or from a slow node.</summary>
    public Wait SlowBy { get; init; } = Wait.Millis(10, 400);
}
