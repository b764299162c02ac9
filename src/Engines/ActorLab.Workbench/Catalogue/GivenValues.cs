using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The values that a user gave for the parameters of a scenario.</summary>
public static class GivenValues
{
    /// <summary>The line of a parameter in <c>--list</c>.</summary>
    public static string HelpOf(ScenarioParameter parameter) =>
        $"    --set {parameter.Name}={parameter.Write(parameter.Default)}  {parameter.Summary}, {parameter.Wanted}";

    /// <summary>The parameters, filled in.</summary>
    /// <exception cref="BadInput">An unknown name, or a value out of range.</exception>
    public static ScenarioArguments ArgumentsOf(
        string name, Seq<ScenarioParameter> parameters, IReadOnlyDictionary<string, int> values)
    {
        if (values.Keys.FirstOrDefault(key => parameters.All(known => known.Name != key)) is { } unknown)
        {
            throw new BadInput(Suggest.Unknown($"parameter of {name}", unknown, parameters.Select(known => known.Name)));
        }

        return BadInputs.FromFormat(() =>
            new ScenarioArguments(name, parameters, Map.Of<string, int>([.. values.Select(pair => (pair.Key, pair.Value))])));
    }
}
