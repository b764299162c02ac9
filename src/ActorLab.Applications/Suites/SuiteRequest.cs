using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>What <c>lab simulate --tests</c> was asked for.</summary>
/// <param name="App">The test project.</param>
/// <param name="Options">Its strategy and its longest stall.</param>
/// <param name="Seed">That of the first schedule, which is in first-come order.</param>
/// <param name="Runs">How many schedules each test gets.</param>
/// <param name="Root">The folder of all reports.</param>
internal sealed record SuiteRequest(AppRequest App, StormOptions Options, long Seed, int Runs, string Root)
{
    public int Threads { get; init; } = 1;

    /// <summary>For each flaky test.</summary>
    public TimeSpan ShrinkTime { get; init; } = TimeSpan.FromMinutes(1);

    public KnownTests Known { get; init; } = KnownTests.None;

    public TimeSpan MaxStall => Options.MaxStall ?? Scheduling.UsualStall;
}
