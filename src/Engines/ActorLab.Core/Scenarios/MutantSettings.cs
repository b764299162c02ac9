namespace ActorLab.Core;

/// <summary>A setting in which the model checker catches a mutant within a minute.</summary>
/// <param name="Values">The scenario's parameter values; the rest keep their defaults.</param>
/// <param name="World">The network model and the fault budget.</param>
/// <param name="Symmetry">Whether worlds that differ only in the names of interchangeable nodes count as one.</param>
public sealed record CheckerSetting(Map<string, int> Values, CheckWorld World, bool Symmetry = false)
{
    /// <summary>Creates a setting from parameters written as on the command line, such as <c>servers=3 terms=1</c>.</summary>
    public CheckerSetting(string values, CheckWorld? world = null)
        : this(ScenarioArguments.Read(values), world ?? new CheckWorld())
    {
    }
}

/// <summary>A setting in which the simulator catches a mutant within a thousand seeds.</summary>
/// <param name="Values">The scenario's parameter values; the rest keep their defaults.</param>
/// <param name="Faults">The random faults to inject.</param>
/// <param name="Time">How long each run lasts, in virtual time.</param>
/// <param name="Quiet">The final part of <paramref name="Time"/>, which has no faults.</param>
/// <param name="Users">The number of users per client.</param>
public sealed record SimulatorSetting(Map<string, int> Values, FaultOptions Faults, TimeSpan Time, TimeSpan Quiet, int Users = 1)
{
    /// <summary>Creates a setting from parameters written as on the command line, and times in seconds.</summary>
    public SimulatorSetting(string values, FaultOptions? faults = null, double time = 4, double quiet = 2, int users = 1)
        : this(ScenarioArguments.Read(values), faults ?? FaultOptions.None, TimeSpan.FromSeconds(time), TimeSpan.FromSeconds(quiet), users)
    {
    }
}
