using System.CommandLine;
using ActorLab.Console;
using ActorLab.Core;
using Command = System.CommandLine.Command;

namespace ActorLab.Workbench;

/// <summary>What <c>lab replay</c> was asked, whatever kind of file it has.</summary>
public sealed record ReplayRequest(string[] Paths, bool IsOnCluster, bool KeepsCluster, bool WantsDiagram);

/// <summary>A kind of file for <c>lab replay</c> that the workbench does not know, so its program brings it.</summary>
public interface IOtherReplay
{
    /// <summary>A line for the command's help.</summary>
    string Help { get; }

    IEnumerable<Option> Options { get; }

    /// <returns>The exit code; null if the file is of another kind.</returns>
    /// <exception cref="BadInput">The switches do not fit the file.</exception>
    Task<int>? TryRun(ReplayRequest request, ParseResult parsed);
}

/// <summary><c>lab replay</c>.</summary>
public static class ReplayCommand
{
    private static readonly Argument<string[]> Path = new("file")
    {
        Arity = ArgumentArity.OneOrMore,
        Description = "A counterexample from lab check, a run from lab simulate, a schedule, or a recording: a lab's data folder or its nodes' recording.jsonl files",
    };

    private static readonly Option<bool> OnCluster = Switches.Flag(
        "--on-cluster", "Replay the steps on real processes, holding each message and timer until its turn");

    private static readonly Option<bool> Keep = Switches.Flag("--keep", "Keep the folder of that cluster");

    public static Command Build(IRecordedScenarios scenarios, StageOnCluster stage, IOtherReplay other)
    {
        var command = new Command("replay", "Replay a counterexample and show each step. The exit code is that of the original check or simulation.\n"
            + "A recording is replayed through the algorithm's code: 0 all steps match and all properties hold; 1 otherwise; 2 bad input; 3 the history could not be checked.\n"
            + "With --on-cluster, or for a schedule: the file's exit code if its property is violated again; 3 if it is not.\n"
            + other.Help);
        command.Arguments.Add(Path);
        command.Options.Add(OnCluster);
        command.Options.Add(Keep);
        DiagramOutputs.AddTo(command);
        command.AddAll(other.Options);
        command.SetAction(parsed =>
        {
            var request = new ReplayRequest(
                parsed.GetRequiredValue(Path), parsed.GetValue(OnCluster), parsed.GetValue(Keep), DiagramOutputs.AnyWanted(parsed));
            return other.TryRun(request, parsed) ?? Choose(scenarios, stage, request, parsed);
        });
        return command;
    }

    private static Task<int> Choose(IRecordedScenarios scenarios, StageOnCluster stage, ReplayRequest asked, ParseResult parsed)
    {
        var algorithms = scenarios.Algorithms;
        var paths = asked.Paths;
        var renderer = Renderers.For(PbmIo.OfProcess(), json: false);
        var onCluster = asked.IsOnCluster;
        DiagramOutputs.RequireWritable(parsed);
        if (RecordingFiles.Takes(paths))
        {
            return onCluster
                ? throw new BadInput("A recording was made on a cluster: it is replayed without --on-cluster.")
                : Task.FromResult(new RecordingReplay(scenarios).Run(paths, parsed, renderer));
        }

        if (paths is not [var path])
        {
            throw new BadInput("lab replay takes one counterexample at a time; several files must all be recordings.");
        }

        if (SimulationFile.IsOne(path))
        {
            return onCluster
                ? throw new BadInput("A simulated run cannot be staged on a cluster: give a counterexample from lab check.")
                : Task.FromResult(RunReplay.Run(algorithms, path, parsed));
        }

        var script = ScriptFile.Load(path);
        if (onCluster && asked.WantsDiagram)
        {
            throw new BadInput("What happens on processes is drawn from their recordings: keep the folder with --on-cluster --keep, and lab replay draws it.");
        }

        if (onCluster)
        {
            var request = script is null
                ? StageCommand.RequestOf(algorithms, ReplayFile.Load(path))
                : StageCommand.RequestOf(algorithms, script);
            return stage(request, asked.KeepsCluster, renderer);
        }

        return Task.FromResult(script is null
            ? Run(algorithms, path, parsed, renderer)
            : RunPure(algorithms, path, script, parsed, renderer));
    }

    private static int RunPure(AlgorithmSet algorithms, string path, ScriptFile script, ParseResult parsed, IRenderer renderer)
    {
        var request = StageCommand.RequestOf(algorithms, script);
        var (exit, scenario, stage) = StageCommand.RunPure(request, showSteps: !DiagramOutputs.WantsText(parsed), renderer);
        var violated = scenario.Properties.FirstOrDefault(property => stage.BrokenAfter(property.Name) is not null
            && (script.Property is null || script.Property == property.Name));
        var command = $"lab replay {DiagramOutputs.Quoted(path)}";
        DiagramOutputs.Show(
            parsed, StoryPicture.Of(script.Scenario, scenario, stage.Story, violated, command, stage.BrokenAfter(violated?.Name)), renderer);
        return exit;
    }

    private static int Run(AlgorithmSet algorithms, string path, ParseResult parsed, IRenderer renderer)
    {
        var file = ReplayFile.Load(path);
        StoryReplay replay;
        try
        {
            replay = file.Build == algorithms.CheckerBuild ? StoryReplay.Of(algorithms, file) : StoryReplay.Take(algorithms, file);
        }
        catch (Exception other) when (other is TakesOtherSteps or BadInput && file.Build != algorithms.CheckerBuild)
        {
            return ToldStory.Show(
                file.StoryOrSteps(), $"This version can no longer replay the file: {other.Message}", [path], parsed, renderer, file.Steps);
        }

        var (target, story) = replay;
        renderer.Show(new Output.Line([file.Title]));
        var violated = target.Properties.FirstOrDefault(property => property.Name == file.Property);
        if (!DiagramOutputs.WantsText(parsed))
        {
            StoryWords.Show(renderer, StoryWords.For(algorithms, file.Name, target).Counterexample(story, violated));
        }

        var picture = StoryPicture.Of(file.Name, target.Scenario, story, violated, $"lab replay {DiagramOutputs.Quoted(path)}") with
        {
            Explanation = StoryWords.For(algorithms, file.Name, target).OwnEnding(story, violated),
        };
        if (target.Undecided is var (claim, _) && claim.Name == file.Property)
        {
            picture = UndecidedPicture.Of(picture, target.Scenario!, story);
        }

        DiagramOutputs.Show(parsed, picture, renderer);
        return file.Exit;
    }
}
