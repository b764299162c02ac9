using System.Runtime.CompilerServices;

namespace ActorLab.Core;

/// <summary>A parameterized set of scenarios of one algorithm, which the model checker and the simulator run.</summary>
/// <param name="Name">The name on the command line; unique across all algorithms.</param>
/// <param name="Summary">A one-sentence description.</param>
/// <param name="Parameters">The parameters that users can set.</param>
/// <param name="Build">Builds the scenario for the given parameter values.</param>
public sealed record ScenarioFamily(
    string Name, string Summary, Seq<ScenarioParameter> Parameters, Func<ScenarioArguments, Scenario> Build)
{
    /// <summary>The algorithm's source: authors, title, year and section.</summary>
    public string Paper { get; init; } = "";

    /// <summary>
    /// Returns the client load that runs throughout a simulation of a scenario, or null to use only the scenario's own workload.
    /// </summary>
    public Func<Scenario, ClientLoad?> Load { get; init; } = _ => null;

    /// <summary>The guarantee that client histories are checked against; null if they are not checked.</summary>
    public Func<ScenarioArguments, HistoryGuarantee>? Guarantee { get; init; }

    /// <summary>
    /// Properties that must come true once the faults have stopped. The simulator checks them in addition to the scenario's own.
    /// </summary>
    public Func<ScenarioArguments, Seq<Property>> Promises { get; init; } = _ => [];

    /// <summary>Builds the scenario with these parameter values, and the defaults for the rest.</summary>
    /// <exception cref="FormatException">A parameter is unknown, or a value is out of range.</exception>
    [OverloadResolutionPriority(1)] // so that [] is no question
    public Scenario With(params ReadOnlySpan<(string Name, int Value)> arguments) => With(Map.Of(arguments));

    /// <inheritdoc cref="With(ReadOnlySpan{ValueTuple{string, int}})"/>
    public Scenario With(Map<string, int> arguments) => Build(new ScenarioArguments(Name, Parameters, arguments));

    /// <summary>Returns a copy of this family with a different default for one parameter.</summary>
    public ScenarioFamily WithDefault(string parameter, int value) => this with
    {
        Parameters = [.. Parameters.Select(one => one.Name == parameter ? one with { Default = value } : one)],
    };
}
