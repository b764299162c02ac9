using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>The switches that shape every storm of a search. For each null, the seed or the application's settings decide.</summary>
/// <param name="Faults">What <c>--faults</c> says.</param>
/// <param name="Plan">Faults that every run has, as JSON.</param>
/// <param name="Time">How long the faults go on.</param>
/// <param name="Rate">Operations a second.</param>
/// <param name="Recovery">See <see cref="Run.RecoversWithin"/>.</param>
internal sealed record StormOptions(string Faults, string? Plan, TimeSpan? Time, int? Rate, TimeSpan? Recovery)
{
    /// <summary>The one storm that every seed gets, as JSON, so that the seed decides only the schedule; null to draw each.</summary>
    public string? FixedStorm { get; init; }

    /// <exception cref="Console.BadInput">It makes no sense for this application.</exception>
    public Storm StormOf(long seed, Application application, TimeSpan patience)
    {
        if (FixedStorm is not null)
        {
            return Storm.Read(FixedStorm) with { Seed = seed };
        }

        var time = Time ?? StormGenerator.UsualTime(patience);
        var given = Plan is null ? FaultPlan.None : FaultJson.Read(Plan);
        AppFaults.RequireSimulated(given, application);
        var storm = StormGenerator.Draw(FaultList.Parse(Faults, FaultHosts.SimulatedApplication), application, seed, time, patience, Rate);
        return storm with { Plan = FaultPlanner.Merge(given, storm.Plan.Schedule, time) };
    }
}
