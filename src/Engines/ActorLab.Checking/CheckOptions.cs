using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The settings and limits of a model checker run.</summary>
public sealed record CheckOptions
{
    public static readonly CheckOptions Default = new();

    /// <summary>
    /// Stops the exploration once this many distinct worlds are known. It may find a few more, because it works in batches.
    /// </summary>
    public long MaxStates { get; init; } = long.MaxValue;

    /// <summary>Worlds this many steps from an initial world are not explored further.</summary>
    public int MaxDepth { get; init; } = int.MaxValue;

    /// <summary>
    /// The memory limit for the tables of worlds, in bytes. Beyond it, worlds waiting to be explored spill to a file. The exploration stops
    /// if the table of known worlds itself does not fit.
    /// </summary>
    public long MemoryBytes { get; init; } = long.MaxValue;

    /// <summary>The number of worker threads. It does not affect the result.</summary>
    public int Threads { get; init; } = Math.Min(Environment.ProcessorCount, 16);

    /// <summary>Whether to stop at the first violated property or failed step. The counterexample is a shortest one.</summary>
    public bool StopAtViolation { get; init; } = true;

    /// <summary>Whether worlds that differ only in the names of interchangeable nodes count as one.</summary>
    public bool Symmetry { get; init; }

    /// <summary>
    /// The names of the properties to check; empty for all. Deadlocks are reported only if this is empty or includes
    /// <see cref="ModelChecker.DeadlockFreedom"/>.
    /// </summary>
    public Set<string> Properties { get; init; }

    /// <summary>How many cached steps to run again after the exploration, to detect nondeterministic roles.</summary>
    public int Recheck { get; init; } = 500;

    /// <summary>Called four times a second with the progress of the exploration; null for no reports.</summary>
    public Action<CheckProgress>? Progress { get; init; }

    /// <summary>Cancels the exploration. The result then reports what was found so far.</summary>
    public CancellationToken Cancellation { get; init; }
}

/// <summary>The progress of an exploration.</summary>
/// <param name="Distinct">The number of distinct worlds found.</param>
/// <param name="Generated">The number of steps taken.</param>
/// <param name="Depth">The distance, in steps, from an initial world to the worlds being explored.</param>
/// <param name="Queue">The number of worlds waiting to be explored.</param>
/// <param name="Elapsed">The wall-clock time so far.</param>
/// <param name="MemoryBytes">The memory used by the tables of worlds, in bytes.</param>
public sealed record CheckProgress(
    long Distinct, long Generated, int Depth, long Queue, TimeSpan Elapsed, long MemoryBytes);
