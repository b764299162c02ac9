using ActorLab.Checking;
using ActorLab.Simulation;

namespace ActorLab.Lab;

/// <summary>The checker, the simulator and the judges were released with enums of their own. This is where each is converted.</summary>
internal static class ReleasedVerdicts
{
    /// <summary>A complete search that never reaches a goal has proved that it cannot be reached, unless a bound cut it off.</summary>
    public static RunVerdict ToVerdict(this Checking.Verdict verdict) => verdict.Kind switch
    {
        VerdictKind.NeverReached when verdict.IsInconclusive => RunVerdict.Undecided,
        VerdictKind.Holds or VerdictKind.Reached => RunVerdict.Holds,
        VerdictKind.Violated or VerdictKind.NeverReached => RunVerdict.Broken,
        VerdictKind.Skipped => RunVerdict.NotReached,
        VerdictKind.NotJudged when verdict.IsUntested => RunVerdict.NotReached,
        _ => RunVerdict.Undecided,
    };

    /// <summary>One simulated run that misses a goal proves nothing.</summary>
    public static RunVerdict ToVerdict(this Finding finding) => finding switch
    {
        Finding.Held or Finding.Reached => RunVerdict.Holds,
        Finding.Violated => RunVerdict.Broken,
        _ => RunVerdict.NotReached,
    };

    public static RunVerdict ToVerdict(this HistoryStanding standing) => standing switch
    {
        HistoryStanding.Holds => RunVerdict.Holds,
        HistoryStanding.Broken => RunVerdict.Broken,
        _ => RunVerdict.Undecided,
    };

    public static RunVerdict ToVerdict(this LinearizabilityVerdict verdict) => verdict.ToStanding().ToVerdict();

    /// <summary>For a <see cref="HistoryVerdict"/>, which every judge of histories returns.</summary>
    public static HistoryStanding ToStanding(this LinearizabilityVerdict verdict) => verdict switch
    {
        LinearizabilityVerdict.Linearizable => HistoryStanding.Holds,
        LinearizabilityVerdict.NotLinearizable => HistoryStanding.Broken,
        _ => HistoryStanding.Undecided,
    };
}
