namespace ActorLab.Applications;

/// <summary>What <c>lab simulate --tests</c> or <c>--test</c> was asked for.</summary>
public sealed record SuiteRequest(AppRequest App, ScheduleOptions Schedules, long Seed, int Runs, string Root)
    : SearchRequest(App, Seed, Runs, Root)
{
    /// <summary>The seed of the plain run, which is in first-come order. Every other schedule is drawn from its distance to this.</summary>
    public long PlainSeed { get; init; } = Seed;

    public SearchEnd End { get; init; } = SearchEnd.WhenHopeless;

    public KnownTests Known { get; init; } = KnownTests.None;

    protected override IEnumerable<(string Name, object? Value)> OwnSwitches() =>
        [("--strategy", Schedules.Strategy), ("--stall", Schedules.Stall)];
}

/// <summary>When the search of one test ends before it has run all its seeds.</summary>
public enum SearchEnd
{
    /// <summary>When the test has failed every time, has crashed its worker, or cannot be simulated.</summary>
    WhenHopeless,

    /// <summary>Also as soon as the test has both passed and failed, which is all that an explanation needs.</summary>
    AtFirstFailure,
    Never,
}
