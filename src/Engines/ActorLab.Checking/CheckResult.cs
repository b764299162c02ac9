using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The model checker's verdict on one property.</summary>
/// <param name="Property">The property.</param>
/// <param name="Kind">What the checker concluded.</param>
/// <param name="Story">A shortest path to the world that violates or reaches the property; null for other verdicts.</param>
/// <param name="Error">The exception that the property itself threw in that world, as text; normally null.</param>
public sealed record Verdict(Property Property, VerdictKind Kind, Story? Story, string? Error)
{
    /// <summary>Whether a goal that was never reached may lie beyond a bound of the search, or need events that the setting lacks.</summary>
    public bool IsInconclusive { get; init; }

    /// <summary>Whether the property was not checked only because nothing happened that tests it.</summary>
    public bool IsUntested { get; init; }

    /// <summary>What it counts as in the whole. A complete search that misses a goal has proved it unreachable, unless a bound cut it off.</summary>
    public VerdictKind CountsAs => Kind switch
    {
        VerdictKind.Reached => VerdictKind.Holds,
        VerdictKind.NeverReached => IsInconclusive ? VerdictKind.Undecided : VerdictKind.Violated,
        VerdictKind.Skipped => VerdictKind.NotJudged,
        VerdictKind.NotJudged when !IsUntested => VerdictKind.Undecided,
        _ => Kind,
    };
}

/// <summary>A step that threw an exception: a violated <see cref="Invariant"/>, or a bug in the role or model.</summary>
/// <param name="Where">The address or process that took the step.</param>
/// <param name="Message">The error, as a sentence.</param>
/// <param name="Story">A shortest path that ends with the failed step; null if no single step is to blame.</param>
public sealed record Failure(string Where, string Message, Story? Story);

/// <summary>What an exploration found.</summary>
/// <param name="Distinct">The number of distinct worlds within the constraint, including the initial ones.</param>
/// <param name="Generated">
/// The number of initial worlds plus steps taken, including steps to known worlds and to worlds outside the constraint.
/// </param>
/// <param name="Depth">The length, in steps, of the shortest path to the most distant world.</param>
/// <param name="Complete">Whether every reachable world within the constraint was explored.</param>
/// <param name="Elapsed">Wall-clock time of the exploration.</param>
/// <param name="Turns">How many times a role's or model's code actually ran. All other steps were cached.</param>
/// <param name="Verdicts">
/// One for each property, in the order of the scenario, followed by one on <see cref="ModelChecker.DeadlockFreedom"/> if there is a
/// deadlock.
/// </param>
/// <param name="Failure">The first step that threw, or a role that is not deterministic; null if there is none.</param>
/// <param name="StoppedBecause">Why the exploration is not complete; null if it is.</param>
public sealed record CheckResult(
    long Distinct, long Generated, int Depth, bool Complete, TimeSpan Elapsed, int Turns,
    Seq<Verdict> Verdicts, Failure? Failure, string? StoppedBecause)
{
    /// <summary>
    /// Caveats on the verdicts, one sentence each: for example, that a constraint, a normalisation or the memory limit applied.
    /// </summary>
    public Seq<string> Remarks { get; init; }

    /// <summary>The wall-clock time spent checking temporal properties after the exploration.</summary>
    public TimeSpan TemporalElapsed { get; init; }

    /// <summary>Whether the exploration stopped at the first violation, which may leave other properties undecided.</summary>
    public bool StoppedAtViolation { get; init; }

    /// <summary>The number of worlds found but not yet explored when the exploration stopped early.</summary>
    public long Waiting { get; init; }

    /// <summary>The memory used by the tables of worlds at the end, in bytes.</summary>
    public long MemoryBytes { get; init; }

    /// <summary>
    /// Whether the exploration was complete, no step failed, and every selected property holds or was reached. A property that nothing
    /// tested is left out, provided that another one holds.
    /// </summary>
    public bool Passed => Complete && Failure is null && !TestedNothing && Verdicts.All(verdict =>
        verdict.IsUntested || verdict.Kind is VerdictKind.Holds or VerdictKind.Reached or VerdictKind.Skipped);

    /// <summary>Whether some property was not tested, and no other holds.</summary>
    public bool TestedNothing =>
        Verdicts.Any(verdict => verdict.IsUntested) && Verdicts.All(verdict => verdict.Kind != VerdictKind.Holds);

    /// <summary>A shortest path to a violation or a failed step; null if there is none.</summary>
    public Story? Counterexample =>
        Verdicts.FirstOrDefault(verdict => verdict.Kind == VerdictKind.Violated)?.Story ?? Failure?.Story;

    /// <summary>The verdict on the property with this name.</summary>
    /// <exception cref="KeyNotFoundException">There is no such property.</exception>
    public Verdict this[string property] => Verdicts.FirstOrDefault(verdict => verdict.Property.Name == property)
        ?? throw new KeyNotFoundException($"No property is called '{property}'.");
}
