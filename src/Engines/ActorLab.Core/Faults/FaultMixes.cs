namespace ActorLab.Core;

/// <summary>Ready-made combinations of faults, at rates that expose mutants.</summary>
public static class FaultMixes
{
    /// <summary>More than twenty crashes and partitions per second in total, with 20% message loss and slow nodes.</summary>
    public static readonly FaultOptions Brutal = new()
    {
        Loss = 0.2,
        CrashEvery = TimeSpan.FromMilliseconds(80),
        Downtime = Wait.Millis(1, 100),
        PowerCut = 0.02,
        PartitionEvery = TimeSpan.FromMilliseconds(60),
        PartitionFor = Wait.Millis(20, 150),
        SlowEvery = TimeSpan.FromMilliseconds(200),
        SlowFor = Wait.Millis(20, 200),
        SlowBy = Wait.Millis(2, 50),
    };

    /// <summary>
    /// Heavy loss and frequent crashes, so that leaders fail before their entries reach a majority, as in Figure 8 of the Raft paper.
    /// </summary>
    public static readonly FaultOptions FewReached =
        Brutal with { Loss = 0.4, CrashEvery = TimeSpan.FromMilliseconds(120), CrashInWrite = 0.2 };

    /// <summary>Very short crashes, so that a server restarts during the election in which it voted.</summary>
    public static readonly FaultOptions Blinking = Brutal with
    {
        Loss = 0.05,
        CrashEvery = TimeSpan.FromMilliseconds(30),
        Downtime = Wait.Millis(0, 5),
        CrashInWrite = 0.9,
        PartitionEvery = TimeSpan.FromMilliseconds(200),
    };

    /// <summary><see cref="FewReached"/>, plus messages that are delayed, reordered and duplicated.</summary>
    public static readonly FaultOptions Late = FewReached with
    {
        Duplication = 0.2,
        Messages = new MessageFaults { Reorder = 0.3, Delay = new MessageDelay(Wait.Millis(0, 60), HasTail: true) },
    };

    /// <summary>Nodes are isolated and some messages are lost, so that leaders are replaced while they are still running.</summary>
    public static readonly FaultOptions CutOff = new()
    {
        Loss = 0.05,
        Duplication = 0.02,
        PartitionEvery = TimeSpan.FromMilliseconds(300),
        PartitionFor = Wait.Millis(150, 400),
        Shapes = [PartitionShape.Isolate],
    };

    /// <summary>Loss, duplication, delays and quick restarts, enough to make Paxos go through several ballots.</summary>
    public static readonly FaultOptions Restless = new()
    {
        Loss = 0.2,
        Duplication = 0.3,
        CrashEvery = TimeSpan.FromMilliseconds(150),
        Downtime = Wait.Millis(0, 60),
        SlowEvery = TimeSpan.FromMilliseconds(150),
        SlowFor = Wait.Millis(20, 300),
        SlowBy = Wait.Millis(5, 300),
        Messages = new MessageFaults { Reorder = 0.3, Delay = new MessageDelay(Wait.Millis(0, 200), HasTail: true) },
    };

    /// <summary>Messages are delayed by up to 30 ms and reordered.</summary>
    public static readonly FaultOptions Overtaking = new()
    {
        Messages = new MessageFaults { Reorder = 0.3, Delay = new MessageDelay(Wait.Millis(0, 30), HasTail: true) },
    };

    /// <summary>Messages stay in order but are delayed by 50 to 400 ms, so that a lot happens while a snapshot is in progress.</summary>
    public static readonly FaultOptions Slow = new()
    {
        Messages = new MessageFaults { Delay = new MessageDelay(Wait.Millis(50, 400), HasTail: false) },
    };

    /// <summary>Messages are delayed by up to 900 ms, so that some miss their round, and 2% are lost.</summary>
    public static readonly FaultOptions Unpunctual = new()
    {
        Loss = 0.02,
        Messages = new MessageFaults { Delay = new MessageDelay(Wait.Millis(0, 900), HasTail: true) },
    };
}
