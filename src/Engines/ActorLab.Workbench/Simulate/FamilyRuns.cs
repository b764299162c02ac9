using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary>How the simulator runs the scenarios of a family.</summary>
public static class FamilyRuns
{
    /// <summary>The scenario's properties, the family's promises and its history judge, under users who ask until most of the quiet part is over.</summary>
    public static SimulationOptions OptionsFor(
        this ScenarioFamily family, Scenario scenario, ScenarioArguments arguments, FaultOptions faults, TimeSpan time, TimeSpan quiet, int users = 1)
    {
        var properties = scenario.Properties.AddRange(family.Promises(arguments));
        return new()
        {
            VirtualTime = time,
            Quiet = quiet,
            MaxTurns = long.MaxValue,
            Faults = faults,
            ClockError = faults.ClockEvery > TimeSpan.Zero ? FaultList.UsualClockError : TimeSpan.Zero,
            Properties = HistoryJudge.Of(family, arguments) is { } judge ? properties.Add(judge.Property) : properties,
            Clients = family.Load(scenario) is { } load ? load with { Users = users, Until = time - (quiet / 4) } : null,
        };
    }
}
