using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>The flags that decide what clients ask, and how the answers are judged.</summary>
/// <param name="Name">As after <c>-w</c>.</param>
/// <param name="Nodes">In the order in which they were named: <c>n2</c> comes before <c>n10</c>.</param>
/// <param name="Concurrency">How many clients.</param>
public sealed record WorkloadOptions(string Name, Seq<NodeId> Nodes, int Concurrency)
{
    public long Seed { get; init; } = 1;

    /// <summary>The operations a second that the clients aim at together.</summary>
    public double Rate { get; init; } = 50;

    /// <summary>The mean of <c>--latency</c>.</summary>
    public TimeSpan Latency { get; init; }

    public string Topology { get; init; } = "grid";

    /// <summary>Elle's names, as they were written.</summary>
    public Seq<string> ConsistencyModels { get; init; } = ["strict-serializable"];

    public int? KeyCount { get; init; }

    public int MaxTxnLength { get; init; } = 4;

    public int MaxWritesPerKey { get; init; } = 16;

    /// <summary>The least share of operations that must succeed: 1 for <c>total</c>, null for any.</summary>
    public double? Availability { get; init; }

    /// <summary>Whether the run kills or pauses nodes, so that none can answer every request.</summary>
    public bool StopsNodes { get; init; }

    /// <summary>Whether to judge what Maelstrom lets pass.</summary>
    public bool IsStrict { get; init; } = true;

    /// <summary>Whether the run stands in for one of Maelstrom, which neither waits for recovery nor minds a run without faults.</summary>
    public bool IsMaelstrom { get; init; }

    /// <summary>Whether missing answers get the lab's verdict. Otherwise they get Maelstrom's, and a warning.</summary>
    public bool JudgesSilence => IsStrict && !IsMaelstrom;
}
