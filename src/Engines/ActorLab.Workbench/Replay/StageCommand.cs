using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The schedules of <c>lab replay</c>: what they ask for, what the pure roles make of them, and whether a run showed it.</summary>
public static class StageCommand
{
    /// <summary>A counterexample of the checker.</summary>
    public static StageRequest RequestOf(AlgorithmSet algorithms, ReplayFile file)
    {
        var family = FamilyOf(algorithms, file.Name);
        var scenario = Build(family, file.Values);
        var story = StoryReplay.Of(algorithms, file).Story;
        var script = BadInputs.From(() => GateScript.Of(scenario, story), error => error is StagingFailed);
        return new StageRequest(family.Name, file.Values, scenario, script, Fails: file.Property is null, file.Property, file.Exit);
    }

    /// <summary>A schedule on the pure roles.</summary>
    /// <returns>The exit code, and what happened.</returns>
    public static (int Exit, Scenario Scenario, PureStage Stage) RunPure(StageRequest request, bool showSteps, IRenderer renderer)
    {
        var pure = Rehearse(request, (number, step) =>
        {
            if (showSteps)
            {
                ShowStep(renderer, number, step);
            }
        });
        renderer.Show(new Output.Table(
            ["property", "verdict"], [.. pure.Verdicts.Select(verdict => new Cell[] { verdict.Property.Name, RecordingReplay.WordOf(verdict.Kind) })]));
        if (pure.Failure is { } failure)
        {
            renderer.Show(new Output.Line([Cell.Bad($"The last step fails: {failure}")]));
        }

        return (Shows(request, pure.Verdicts, pure.Failure is not null) ? request.Exit : RecordingReplay.NotShown, request.Scenario, pure);
    }

    public static StageRequest RequestOf(AlgorithmSet algorithms, ScriptFile file)
    {
        var parameters = file.Parameters ?? [];
        var family = FamilyOf(algorithms, file.Scenario);
        var scenario = Build(family, parameters);
        if (file.Property is { } name && scenario.Properties.All(property => property.Name != name))
        {
            throw new BadInput(Suggest.Unknown($"property of {file.Scenario}", name, scenario.Properties.Select(known => known.Name)));
        }

        return new StageRequest(
            family.Name, parameters, scenario, file.ToScript(), Fails: false, file.Property,
            file.Property is null ? ExitCode.Success : ExitCode.Failed);
    }

    /// <summary>Shows what the recordings of the processes say.</summary>
    /// <returns>The exit code.</returns>
    public static int Judge(StageRequest request, ConformanceResult result, IRenderer renderer)
    {
        RecordingReplay.Show(result, renderer);
        if (result.Difference is not null || !Shows(request, result.Verdicts, result.Failure is not null))
        {
            renderer.Show(new Output.Line([Cell.Bad(
                result.Difference is not null ? "The processes behaved differently from the pure roles, so this run proves nothing."
                : request.Property is { } missing ? $"{missing} is not violated on processes."
                : "The processes do not show what the file says.")]));
            return RecordingReplay.NotShown;
        }

        renderer.Show(new Output.Line([request.Exit == ExitCode.Success
            ? Cell.Good($"{request.Run}: the schedule ran on real processes, and no property is violated.")
            : Cell.Bad($"{request.Run}: {(request.Property is { } name ? $"{name} violated" : "a step fails")} on processes, "
                + $"by {result.Verdicts.FirstOrDefault(one => one.Property.Name == request.Property)?.Turn ?? result.Failure?.Turn}.")]));
        return request.Exit;
    }

    /// <summary>Whether a run shows what the file says of it.</summary>
    private static bool Shows(StageRequest request, Seq<RecordedVerdict> verdicts, bool failed) =>
        request.Fails ? failed
        : request.Property is null ? !failed && verdicts.All(verdict => verdict.Kind != VerdictKind.Violated)
        : verdicts.Any(verdict => verdict.Property.Name == request.Property && verdict.Kind == VerdictKind.Violated);

    public static PureStage Rehearse(StageRequest request, Action<int, GateStep> show) =>
        BadInputs.From(() => new PureStage(request.Scenario).Run(request.Script, show), error => error is StagingFailed);

    private static ScenarioFamily FamilyOf(AlgorithmSet algorithms, string name) => CheckFamily.Find(algorithms, name).Family
        ?? throw new BadInput($"{name} is a model over shared variables: it has no nodes, so nothing of it can be staged.");

    private static Scenario Build(ScenarioFamily family, IReadOnlyDictionary<string, int> parameters) => BadInputs.FromFormatOrArgument(
        () => HistoryJudge.ForChecker(
            family, new ScenarioArguments(family.Name, family.Parameters, Map<string, int>.Empty.SetAll(parameters))));

    public static void ShowStep(IRenderer renderer, int number, GateStep step) =>
        renderer.Show(new Output.Line([$"{number,3} {SafeText.Shorten($"{step}", 300)}"]));
}

/// <summary>What is to be staged, and what it shall show.</summary>
/// <param name="Run">The scenario's own name, even if the file has an alias: nodes know no other.</param>
/// <param name="Parameters">Its parameters.</param>
/// <param name="Scenario">The scenario.</param>
/// <param name="Script">The schedule.</param>
/// <param name="Fails">Whether a step throws in the end.</param>
/// <param name="Property">What is violated; null for nothing.</param>
/// <param name="Exit">The exit code when that is so.</param>
public sealed record StageRequest(
    string Run, IReadOnlyDictionary<string, int> Parameters, Scenario Scenario, GateScript Script, bool Fails, string? Property, int Exit);

/// <summary>Carries a schedule out on real processes, and shows how that went.</summary>
/// <returns>The exit code.</returns>
public delegate Task<int> StageOnCluster(StageRequest request, bool keep, IRenderer renderer);
