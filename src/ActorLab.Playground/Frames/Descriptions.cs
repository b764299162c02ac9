using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>What does not change during a run: the settings that the page offers, and the console's commands.</summary>
internal static class Descriptions
{
    public static JsonObject Of(AlgorithmSet algorithms, Run run)
    {
        var scenario = run.Subject.Scenario;
        var original = run.Subject.Palette;
        return new JsonObject
        {
            ["summary"] = run.Subject.Family.Summary,
            ["paper"] = run.Subject.Family.Source,
            ["hasRoles"] = scenario is not null,
            ["decides"] = scenario?.Decision is not null,
            ["messages"] = (scenario is null ? [] : MessageNames.Of(scenario)).ToJson(),
            ["givesUp"] = algorithms.Mutants.FirstOrDefault(mutant => mutant.Family.Name == run.Subject.Family.Name)?.GivesUp,
            ["variants"] = VariantsOf(algorithms, original).ToJson(),
            ["faults"] = scenario is null ? null : new JsonObject
            {
                ["crashes"] = scenario.Faults.Crashes,
                ["drops"] = scenario.Faults.Drops,
                ["duplicates"] = scenario.Faults.Duplicates,
            },
            ["parameters"] = run.Subject.Family.Parameters.ToJson(parameter => new JsonObject
            {
                ["name"] = parameter.Name,
                ["summary"] = parameter.Summary,
                ["usual"] = parameter.Default,
                ["min"] = parameter.Kind == ValueKind.Nodes ? 0 : parameter.Least,
                ["max"] = parameter.Most,
                ["isSwitch"] = parameter.Kind == ValueKind.Switch,
            }),
            ["palettes"] = run.Palettes.Palettes.ToJson(palette => new JsonObject
            {
                ["name"] = palette.Name,
                ["commands"] = palette.Commands.ToJson(CommandOf),
            }),
        };
    }

    /// <summary>The algorithm's scenarios and their mutants, or else the model alone.</summary>
    private static IEnumerable<string> VariantsOf(AlgorithmSet algorithms, string name) => algorithms.All
        .SelectMany(algorithm => algorithm.Families.Concat(algorithm.Mutants.Select(mutant => mutant.Family)))
        .Select(family => family.Name).Append(name).Distinct();

    private static JsonObject CommandOf(Command command) => new()
    {
        ["name"] = command.Name,
        ["description"] = command.Description,
        ["example"] = command.Example,
        ["parameters"] = command.Parameters.Where(parameter => parameter.Name != "scenario").ToJson(parameter => new JsonObject
        {
            ["name"] = parameter.Name,
            ["description"] = parameter.Description,
            ["kind"] = parameter.Kind.ToString().ToLowerInvariant(),
            ["positional"] = parameter.Positional,
            ["mandatory"] = parameter.Mandatory,
            ["mayBeEmpty"] = parameter.MayBeEmpty,
            ["allowed"] = parameter.Allowed?.ToJson(),
            ["minimum"] = parameter.Minimum,
            ["maximum"] = parameter.Maximum,
        }),
    };
}
