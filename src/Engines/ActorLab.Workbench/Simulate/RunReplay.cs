using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary><c>lab replay</c> of a run: runs it again, checks that it is the same, and steps through it.</summary>
internal static class RunReplay
{
    /// <summary>A run that the seed decides, and that breaks nothing, is shown event by event up to so many turns.</summary>
    private const long MostTurnsShown = 200_000;

    public static int Run(AlgorithmSet algorithms, string path, ParseResult parsed)
    {
        var file = SimulationFile.Load(path);
        var io = PbmIo.OfProcess();
        var renderer = Renderers.For(io, json: false);
        if (!IsShown(file) && DiagramOutputs.AnyWanted(parsed))
        {
            throw new CommandFailed(FormattableString.Invariant(
                $"It has {file.Turns:N0} turns and breaks nothing: such a run is drawn up to {MostTurnsShown:N0} turns. Simulate a shorter --time."));
        }

        var sight = !IsShown(file) ? RunSight.Result
            : !DiagramOutputs.AnyWanted(parsed) ? RunSight.Turns
            : DiagramOutputs.WantsJsonLines(parsed) ? RunSight.FullMarks
            : RunSight.Marks;
        var view = new SimulateView(renderer, json: false);
        var watch = Stopwatch.StartNew();
        RecordedRun recorded;
        try
        {
            recorded = file.Build == algorithms.SimulatorBuild
                ? Again(algorithms, file, sight, Progress)
                : Take(algorithms, file, sight, Progress);
        }
        catch (Exception other) when (other is TakesOtherSteps or BadInput && file.Build != algorithms.SimulatorBuild)
        {
            view.Clear();
            return ToldStory.Show(RunStory.StoryOrDecisions(file), $"This version can no longer replay the file: {other.Message}", [path], parsed, renderer);
        }

        view.Clear();
        Head(file, recorded, renderer);
        if (recorded.Result.Trace.IsEmpty)
        {
            renderer.Show(new Output.Line([$"It has {file.Turns:N0} turns and breaks nothing: too long to show event by event."]));
        }
        else if (DiagramOutputs.AnyWanted(parsed))
        {
            var picture = SimulationPicture.Of(
                recorded, $"lab replay {DiagramOutputs.Quoted(path)}", file.Request.Name, (done, all) => view.Drawing(done, all, watch.Elapsed),
                DiagramOutputs.WantsJsonLines(parsed));
            view.Clear();
            var explanation = SimulationPicture.OwnWords(recorded, StoryWords.FormsOf(algorithms, file.Request.Name));
            DiagramOutputs.Show(parsed, picture with { Explanation = explanation }, renderer);
        }
        else if (io.OutIsTerminal && !System.Console.IsInputRedirected)
        {
            new RunStepper(recorded, renderer).Walk(System.Console.In);
        }
        else
        {
            new RunStepper(recorded, renderer).ShowAll();
        }

        var undecided = Undecided.Of(recorded.Scenario, recorded.Result);
        renderer.ShowLines(undecided, Tone.Warn);
        return undecided.IsEmpty ? file.Exit : ExitCode.Undecided;

        void Progress(TimeSpan now) => view.Progress(now, file.Time, watch.Elapsed);
    }

    /// <summary>The run again.</summary>
    /// <param name="algorithms">Its scenario is one of theirs.</param>
    /// <param name="file">The run.</param>
    /// <param name="sight">What is kept of it.</param>
    /// <param name="progress">Told its time after every step.</param>
    /// <exception cref="CommandFailed">It is not the run that was kept.</exception>
    /// <exception cref="BadInput">The file asks for what this version has not.</exception>
    public static RecordedRun Again(
        AlgorithmSet algorithms, SimulationFile file, RunSight sight = RunSight.Turns, Action<TimeSpan>? progress = null)
    {
        try
        {
            return Take(algorithms, file, sight, progress);
        }
        catch (TakesOtherSteps other)
        {
            throw other.AsFailure(file.Request.Name, file.Build == algorithms.SimulatorBuild);
        }
    }

    /// <inheritdoc cref="Again" />
    /// <exception cref="TakesOtherSteps">It is not the run that was kept.</exception>
    private static RecordedRun Take(AlgorithmSet algorithms, SimulationFile file, RunSight sight, Action<TimeSpan>? progress)
    {
        var (scenario, options) = file.Rebuild(algorithms);
        RecordedRun run;
        try
        {
            run = RecordedRun.Of(scenario, options, sight, progress);
        }
        catch (Exception error) when (error is ArgumentException or KeyNotFoundException or MemoryPack.MemoryPackSerializationException)
        {
            throw new BadInput($"The run cannot be replayed: {error.Message}");
        }

        var result = run.Result;
        return IsSame(algorithms, file, result)
            ? run
            : throw new TakesOtherSteps(
                $"it {Claim(file.Violation?.Property)} in {file.Turns} turns, with trace {file.TraceHash}, and now "
                + $"{Claim(result.Violation?.Property)} in {result.Turns}, with trace {HashOf(result)}");
    }

    /// <summary>
    /// Whether a run is the one that was kept. A trace covers the states and texts of all turns. If another version writes those
    /// differently, the number of turns and the violation are compared.
    /// </summary>
    private static bool IsSame(AlgorithmSet algorithms, SimulationFile file, SimulationResult result) =>
        result.Violation?.Property == file.Violation?.Property
        && (HashOf(result) == file.TraceHash
            || (file.Build != algorithms.SimulatorBuild && result.Turns == file.Turns
                && (result.Violation?.At, result.Violation?.Where) == (file.Violation?.At, file.Violation?.Where)));

    private static string HashOf(SimulationResult result) => result.TraceHash.ToString("x32", CultureInfo.InvariantCulture);

    private static bool IsShown(SimulationFile file) => file.Violation is not null || file.Turns <= MostTurnsShown;

    private static void Head(SimulationFile file, RecordedRun run, IRenderer renderer)
    {
        RunStory.ShowHead(file, renderer);
        if (run.Result.Violation is { } broken && SimulationPicture.EventOf(run, broken) is >= 0 and var place)
        {
            var at = run.Result.Trace[place].At / 1e6;
            renderer.Show(new Output.Line([FormattableString.Invariant(
                $"It is false after event {place}, of {at:0.000000} s{(at < broken.At.TotalSeconds ? $"; what that turn did counts from {broken.At.TotalSeconds:0.000000} s on, when its disk was safe" : "")}. v goes there, and #event={place} after the page's address.")]));
        }

        renderer.Show(new Output.Line([HashOf(run.Result) == file.TraceHash
            ? $"{run.Result.Turns:N0} turns, trace {file.TraceHash}: the same as in the file."
            : Cell.Warn($"{run.Result.Turns:N0} turns, as many as in the file; this version writes states or texts differently, so the trace is {HashOf(run.Result)}.")]));
    }

    /// <summary>What struck: the faults of the list, and those of a plan.</summary>
    internal static string FaultsOf(SimulationRequest request)
    {
        if (request.Plan is not { } plan)
        {
            return $"faults {request.Faults}";
        }

        (int Count, string One, string Many)[] kinds =
        [
            (plan.Cuts.Count, "cut", "cuts"), (plan.Messages.Count, "rule for messages", "rules for messages"),
            (plan.Links.Count, "rule for links", "rules for links"), (plan.Schedule.Count, "scheduled fault", "scheduled faults"),
        ];
        var parts = kinds.Where(kind => kind.Count > 0).Select(kind => Counted.Of(kind.Count, kind.One, kind.Many));
        var holds = string.Join(", ", parts) is { Length: > 0 } some ? some : "nothing in it";
        return $"faults {(request.Faults == "none" ? "" : $"{request.Faults} and ")}of a plan ({holds})";
    }

    private static string Claim(string? property) => property is null ? "violates nothing" : $"violates {property}";
}
