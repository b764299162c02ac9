using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The time, memory and threads that a linearizability check may use.</summary>
public sealed record LinearizabilityOptions
{
    public static readonly LinearizabilityOptions Default = new();

    public TimeSpan TimeLimit { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>The memory limit for the search of one object, in bytes.</summary>
    public long MemoryBytes { get; init; } = 1L << 30;

    /// <summary>
    /// How many objects may be searched at once. The result is the same with any number, unless time runs out. With more than one,
    /// the model must be safe for use by several threads.
    /// </summary>
    public int Threads { get; init; } = 1;

    public CancellationToken Cancellation { get; init; }
}

/// <summary>The result of a linearizability check.</summary>
/// <param name="Verdict">Whether the whole history is linearizable. It is undecided if a limit was reached, or nothing was answered.</param>
/// <param name="Objects">The result for each object, up to the first that is not linearizable.</param>
/// <param name="Reason">Why the verdict is unknown, as a sentence; null if it is known.</param>
/// <param name="Configurations">How many configurations the searches visited.</param>
/// <param name="Elapsed">How long it took.</param>
public sealed record LinearizabilityResult(
    VerdictKind Verdict, Seq<ObjectJudgement> Objects, string? Reason, long Configurations, TimeSpan Elapsed)
{
    /// <summary>How many answers were judged: those of the objects that have a verdict, without the ones that the model ignores.</summary>
    public int Judged { get; init; }

    /// <summary>How many answers the model ignores, such as those of stale reads.</summary>
    public int Ignored { get; init; }

    /// <summary>True if the verdict is unknown because there was nothing to judge.</summary>
    public bool LacksEvidence { get; init; }

    /// <summary>The object that is not linearizable; null if there is none.</summary>
    public ObjectJudgement? Culprit => Objects.FirstOrDefault(one => one.Verdict == VerdictKind.Violated);
}

/// <summary>The result for the operations on one object. Operations are identified by their indexes in the history.</summary>
/// <param name="Object">The object's key; null if all objects were judged together.</param>
/// <param name="Verdict">Whether these operations are linearizable.</param>
/// <param name="Order">
/// A witness. For a linearizable object, a valid order of its operations, without those of unknown outcome that it does not need.
/// Otherwise, a valid order of its longest linearizable prefix.
/// </param>
/// <param name="Broken">Where the operations stop being linearizable; null if no violation was found.</param>
public sealed record ObjectJudgement(string? Object, VerdictKind Verdict, Seq<int> Order, BrokenPrefix? Broken);

/// <summary>Where the operations on one object stop being linearizable.</summary>
/// <param name="Operation">
/// The index of the operation whose return breaks linearizability. The history is linearizable until just before that return.
/// </param>
/// <param name="Open">
/// The other operations that were open at that point and are not in the order. None of them can explain the reply.
/// </param>
/// <param name="State">The object's state after the linearizable prefix, as text.</param>
/// <param name="IsLongest">False when a limit kept the search from finding the longest prefix: there may be a longer one.</param>
public sealed record BrokenPrefix(int Operation, Seq<int> Open, string State, bool IsLongest);
