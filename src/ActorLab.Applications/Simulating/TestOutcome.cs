using System.Text.RegularExpressions;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>What one schedule of a project's test has shown, beyond its verdict.</summary>
internal sealed partial record TestOutcome
{
    /// <summary>Null unless its framework has skipped it.</summary>
    public string? SkipReason { get; init; }

    /// <summary>The kind of its failure and the line; equal for runs that fail in the same way. Null if it did not fail.</summary>
    public string? Failure { get; init; }

    /// <summary>What it has missed in the simulation, which may be why it failed; null if nothing.</summary>
    public string? Missed { get; init; }

    /// <summary>Whether it was cut off, so that it may have left its process in any state.</summary>
    public bool WasCutOff { get; init; }

    public int DepartureCount { get; init; }

    /// <summary>Empty unless the job <see cref="SimulationJob.ReportsDepartures"/>.</summary>
    public IReadOnlyList<Departure> Departures { get; init; } = [];

    /// <summary>For each <see cref="Opening"/>; empty unless the run was in first-come order.</summary>
    public IReadOnlyList<OpeningCount> Openings { get; init; } = [];

    /// <summary>See <see cref="TimeLimits.OfUsers"/>; empty unless the run was the plain one.</summary>
    public IReadOnlyList<StallTarget> UsersLimits { get; init; } = [];

    /// <summary>See <see cref="TimeLimits.OfLibraries"/>; empty unless the run was the plain one.</summary>
    public IReadOnlyList<StallTarget> LibraryLimits { get; init; } = [];

    /// <summary>Empty unless the job <see cref="SimulationJob.IsTold"/>.</summary>
    public IReadOnlyList<ToldDeparture> Told { get; init; } = [];

    /// <summary>The messages to the user's actors and probes; empty unless the job <see cref="SimulationJob.IsTold"/>.</summary>
    public IReadOnlyList<Delivery> Deliveries { get; init; } = [];

    public static TestOutcome Of(SimulatedRun run, Exception? thrown)
    {
        var trail = run.World.Trail!;
        return new TestOutcome
        {
            SkipReason = (thrown as TestSkipped)?.Message,
            Failure = thrown is null or TestSkipped ? null : KindOf(thrown) + LineOf(thrown, run.Test!),
            Missed = thrown is null ? null
                : thrown.Message.Contains(Escaped.Uncontrolled, StringComparison.Ordinal) ? "One of its attributes leaves the simulation."
                : MissedIn(run),
            WasCutOff = thrown is not (null or TestFailed or TestSkipped),
            DepartureCount = trail.Departures.Count(),
            Departures = run.Job.ReportsDepartures ? [.. trail.Departures] : [],
            Openings = (run.World.Scheduler as FirstComeScheduler)?.Openings ?? [],
            UsersLimits = [.. run.World.Limits?.OfUsers ?? []],
            LibraryLimits = [.. run.World.Limits?.OfLibraries ?? []],
            Told = trail.IsTold ? [.. trail.Told] : [],
            Deliveries = [.. trail.Deliveries.Where(one => one.IsUsers)],
        };
    }

    public static string KindOf(Exception thrown) => (thrown as TestFailed)?.Kind ?? thrown.GetType().Name;

    /// <returns>Such as <c> at Specs.cs, line 12</c>: in the test's own method if the trace has it. Empty if it has no line.</returns>
    public static string LineOf(Exception thrown, string test)
    {
        var method = test.Split('(', ' ')[0].Split('.')[^1];
        var frames = Frame().Matches(thrown.StackTrace ?? "")
            .Where(one => one.Groups["method"].Value.StartsWith($"{test.Split('.')[0]}.", StringComparison.Ordinal)).ToList();
        var frame = frames.FirstOrDefault(one => one.Groups["method"].Value.Contains(method, StringComparison.Ordinal))
            ?? frames.LastOrDefault();
        return frame is null ? "" : $" at {Caller.FileName(frame.Groups["file"].Value)}, line {frame.Groups["line"].Value}";
    }

    private static string? MissedIn(SimulatedRun run) => SimulatedNetwork.Current.Missing.FirstOrDefault() is ({ } address, var caller)
        ? $"The simulation has no {address}, so it refused the connection{caller}."
        : run.Recording.MovedStores.Count > 0 ? TestMethodRun.MovedStoresNote(run.Recording) : run.World.Lack;

    [GeneratedRegex(@"^\s*at (?<method>.*?) in (?<file>.*):line (?<line>\d+)", RegexOptions.Multiline)]
    private static partial Regex Frame();
}
