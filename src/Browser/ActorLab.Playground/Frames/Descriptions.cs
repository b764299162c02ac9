namespace ActorLab.Playground;

/// <summary>What does not change during a run: the settings that the page offers, and the console's commands.</summary>
public static class Descriptions
{
    public static AboutFrame Of(AlgorithmSet algorithms, Run run)
    {
        var scenario = run.Subject.Scenario;
        var family = run.Subject.Family;
        var settings = family.Parameters.Select(parameter => new SettingFrame(
            parameter.Name, parameter.Summary, parameter.Default, parameter.Kind == ValueKind.Nodes ? 0 : parameter.Least, parameter.Most,
            parameter.Kind == ValueKind.Switch));
        return new AboutFrame(
            family.Summary,
            family.Source,
            HasRoles: scenario is not null,
            Decides: scenario?.Decision is not null,
            algorithms.Mutants.FirstOrDefault(mutant => mutant.Family.Name == family.Name)?.GivesUp,
            [.. VariantsOf(algorithms, run.Subject.Palette)],
            scenario?.Faults is { } faults ? new BudgetFrame(faults.Crashes, faults.Drops, faults.Duplicates) : null,
            [.. settings],
            Of(run.Palettes));
    }

    public static PaletteFrame[] Of(PaletteSet palettes) =>
        [.. palettes.Palettes.Select(palette => new PaletteFrame(palette.Name, [.. palette.Commands.Select(CommandOf)]))];

    /// <summary>The algorithm's scenarios and their mutants, or else the model alone.</summary>
    private static IEnumerable<string> VariantsOf(AlgorithmSet algorithms, string name) => algorithms.All
        .SelectMany(algorithm => algorithm.Families.Concat(algorithm.Mutants.Select(mutant => mutant.Family)))
        .Select(family => family.Name).Append(name).Distinct();

    private static CommandFrame CommandOf(Command command) => new(
        command.Name, command.Description, command.Example,
        [.. command.Parameters.Where(parameter => parameter.Name != "scenario").Select(ParameterOf)]);

    private static ParameterFrame ParameterOf(Parameter parameter) => new(
        parameter.Name, parameter.Description, parameter.Kind.ToString().ToLowerInvariant(), parameter.Positional, parameter.Mandatory,
        parameter.MayBeEmpty, [.. parameter.Allowed ?? []], parameter.Minimum, parameter.Maximum);
}
