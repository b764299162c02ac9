using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Looks up the names in a lesson's commands when it is loaded, so that a misspelt one does not wait for its step.</summary>
internal static class LessonNames
{
    /// <exception cref="BadInput">The sentence names the line.</exception>
    public static void RequireKnown(LessonPlan plan, PaletteSet palettes)
    {
        if (AlgorithmIndex.Course.ScenarioOf(plan) is { } scenario && !AlgorithmIndex.RunsOnNodes(scenario))
        {
            throw new BadInput($"The lesson {plan.Name}, run: {Suggest.Unknown("scenario", scenario, AlgorithmIndex.FormNames)}");
        }

        var nodes = plan.Nodes + plan.Commands.Count(command => command.Line == "node add");
        foreach (var command in plan.AllCommands)
        {
            try
            {
                RequireKnown(command, palettes, nodes);
            }
            catch (BadInput e)
            {
                throw new BadInput($"The lesson {plan.Name}, line {command.LineNumber}: {e.Message}");
            }
        }
    }

    private static void RequireKnown(LessonCommand command, PaletteSet palettes, int nodes)
    {
        var words = CommandLine.Split(command.Line);
        var call = command.IsForLab ? null : CommandLine.Parse(words, palettes);
        if (LinePattern.NamesIn(command.Line).Any())
        {
            return; // Its values are known only when it runs.
        }

        try
        {
            if (call is null)
            {
                RequireKnownToProgram(words);
            }
            else
            {
                RequireKnownToConsole(call, palettes, nodes);
            }
        }
        catch (BadInput e) when (IsExpected(command, e))
        {
            // The step is about this refusal.
        }
    }

    private static bool IsExpected(LessonCommand command, BadInput refusal) =>
        new Observation(command, [new Output.Error(refusal.Message), new Output.Exit(ExitCode.BadInput)], default).Miss is null;

    private static void RequireKnownToConsole(Console.Call call, PaletteSet palettes, int nodes)
    {
        var (palette, command) = palettes.Find(call.Palette, call.Command);
        ArgumentBinder.Bind(palette.Name, command, call.Arguments, [.. NodeId.Range(nodes).Select(node => node.Name)]);
        if (palette.Name == "scenario" && call.Arguments.GetValueOrDefault("name") is [var name]
            && !AlgorithmIndex.RunsOnNodes(Aliases.Scenario(name)) && !AlgorithmIndex.RunsOnNodes(AlgorithmIndex.AsChecked + name))
        {
            throw new BadInput(Suggest.Unknown("scenario", name, AlgorithmIndex.FormNames));
        }
    }

    private static void RequireKnownToProgram(List<string> words)
    {
        if (words is not [_, var command, var name, ..] || name.StartsWith('-') || words.Contains("--help") || words.Contains("--list"))
        {
            return;
        }

        var algorithms = AlgorithmIndex.Known;
        switch (command)
        {
            case "check" when name != "locks":
                var family = CheckFamily.Find(algorithms, name);
                var target = family.With(CheckCommand.Values(name, family.Parameters, PairsIn(words)), new CheckWorld());
                var properties = target.Properties.Select(property => property.Name).ToList();
                RequireAmong($"property of {name}", LabSubcommands.ValuesOf("--property", words), properties);
                break;
            case "simulate":
                CheckCommand.Values(name, algorithms.Family(name).Parameters, PairsIn(words));
                break;
            case "mutants":
                MutantsCommand.Asked(algorithms, name);
                break;
            case "experiment":
                var all = Exhibits.Experiment.ExperimentCommand.Build(
                    algorithms, (_, _, _) => throw new UnreachableException(), PbmIo.OfProcess);
                RequireAmong("experiment", [name], [.. all.Subcommands.SelectMany(one => one.Aliases.Prepend(one.Name))]);
                break;
        }
    }

    private static void RequireAmong(string what, IEnumerable<string> names, List<string> known)
    {
        if (names.FirstOrDefault(name => !known.Contains(name)) is { } unknown)
        {
            throw new BadInput(Suggest.Unknown(what, unknown, known));
        }
    }

    private static Dictionary<string, string> PairsIn(List<string> words) => LabSubcommands.ValuesOf("--set", words)
        .Select(pair => pair.Split('=', 2)).Where(pair => pair.Length == 2).DistinctBy(pair => pair[0])
        .ToDictionary(pair => pair[0], pair => pair[1]);
}
