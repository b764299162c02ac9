using System.CommandLine;
using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Simulation;
using Command = System.CommandLine.Command;

namespace ActorLab.Workbench;

/// <summary><c>lab simulate NAME</c>: the mode of that command for scenarios of roles.</summary>
public static class SimulateCommand
{
    private const long MostBytesOfPlan = 16 << 20;

    private static readonly TimeSpan UsualQuiet = TimeSpan.FromSeconds(10);

    private static readonly Argument<string> Name = new("name") { Arity = ArgumentArity.ZeroOrOne, Description = "What to run; see --list" };
    private static readonly Option<bool> List = Switches.Flag("--list", "Show all scenarios with their parameters");
    private static readonly Option<IReadOnlyDictionary<string, string>> Set = Switches.Pairs("--set", "Parameters, such as servers=5");
    private static readonly Option<string> Seed = RunSwitches.Seed("Determines every random choice");
    private static readonly Option<string> Time = Switches.Text("--time", "How long a run lasts, in virtual time", "TIME", "1m");
    private static readonly Option<string> Quiet = Switches.Text("--quiet", "The fault-free period at the end, in which liveness properties must come true; 10s or half of the time if not given", "TIME", "usual");
    private static readonly Option<string> Faults = Switches.Text("--faults", "all, none, or names with optional rates such as drop=0.05,crash=2s", "LIST", "none");
    private static readonly Option<string> Plan = Switches.Text("--plan", "A fault plan as JSON: partitions, message faults and a schedule", "FILE", "none");
    private static readonly Option<int?> Runs = RunSwitches.RunsIfGiven("How many runs, in parallel, starting from this seed; one if not given");
    private static readonly Option<int> Threads = RunSwitches.Threads("How many threads to use");
    private static readonly Option<string> ShrinkTime = RunSwitches.ShrinkTime("shrinking a violation", "60s");
    private static readonly Option<string> Out = Switches.Text("--out", "Where to save the run; a violation is always saved", "FILE", "NAME.run.json");
    private static readonly Option<bool> Json = Switches.Flag("--json", "End with one line of JSON");

    public static Command Build(AlgorithmSet algorithms, SpreadSwitch<SeedRange, SummaryPart> spread, PbmIo? io = null)
    {
        var command = new Command(
            "simulate",
            "Simulate a scenario deterministically, under faults. A violation is shrunk and kept; lab replay shows it again.\n\n"
            + $"Faults, with their default rates:\n{FaultHelp.For(FaultHosts.SimulatedRoles)}\n\n"
            + "Exit code: 0 all properties held; 1 a violation; 2 bad input; 3 undecided: something could not be checked, or it was interrupted before anything was found.");
        command.Arguments.Add(Name);
        command.AddAll([List, Set, Seed, Time, Quiet, Faults, Plan, Runs, Threads, ShrinkTime, Out, Json, .. spread.Options]);
        command.SetAction(parsed => Run(algorithms, spread, parsed, io ?? PbmIo.OfProcess()));
        return command;
    }

    private static int Run(AlgorithmSet algorithms, SpreadSwitch<SeedRange, SummaryPart> spread, ParseResult parsed, PbmIo io)
    {
        var renderer = Renderers.For(io, json: false);
        if (parsed.GetRequiredValue(List))
        {
            SimulateView.ShowList(algorithms, renderer);
            return ExitCode.Success;
        }

        var request = RequestOf(algorithms, parsed);
        if (request.Values.Count > parsed.GetRequiredValue(Set).Count)
        {
            renderer.Show(new Output.Line([LongRuns.Remark]));
        }

        var (scenario, options) = request.Build(algorithms);
        var file = parsed.GetRequiredValue(Out) is not "NAME.run.json" and var given ? given : null;
        if (file is not null)
        {
            WholeFile.Try(file, "The run");
        }

        var share = spread.Read(parsed, parsed.GetValue(Runs) is null ? "--spread shares many runs among machines: add --runs." : null);
        var view = new SimulateView(renderer, parsed.GetRequiredValue(Json));
        using var signals = new StopSignals();
        var job = new SimulateJob(
            algorithms, request, scenario, options, view, file, parsed.GetRequiredValue(Threads),
            parsed.TimeOrZero(ShrinkTime), signals.Token);
        return parsed.GetValue(Runs) is { } runs ? job.RunMany(runs, share) : job.RunOne();
    }

    private static SimulationRequest RequestOf(AlgorithmSet algorithms, ParseResult parsed)
    {
        var name = parsed.GetValue(Name) ?? throw new BadInput(
            $"lab simulate needs the name of a scenario. Known: {string.Join(", ", algorithms.Families.Select(known => known.Name))}.");
        var seed = GivenSwitches.SeedOf(parsed.GetRequiredValue(Seed));
        var time = parsed.Time(Time);
        var quiet = parsed.GetRequiredValue(Quiet) != "usual"
            ? parsed.TimeOrZero(Quiet)
            : time / 2 < UsualQuiet ? time / 2 : UsualQuiet;
        if (quiet > time)
        {
            throw new BadInput($"--quiet {Durations.Format(quiet)} is longer than the run, {Durations.Format(time)}.");
        }

        var plan = parsed.GetRequiredValue(Plan) is not "none" and var path ? PlanIn(path) : null;
        var family = algorithms.Family(name);
        var values = CheckCommand.Values(name, family.Parameters, parsed.GetRequiredValue(Set));
        return new SimulationRequest(
            name, LongRuns.With(family, values, time), seed, time, quiet, parsed.GetRequiredValue(Faults), plan);
    }

    public static FaultPlan PlanIn(string path)
    {
        try
        {
            return FaultJson.Read(TextFile.Read(path, MostBytesOfPlan));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new BadInput(error is FormatException ? $"{SafeText.Shorten(path, 200)}: {error.Message}" : $"{SafeText.Shorten(path, 200)} cannot be read: {error.Message}");
        }
    }
}

/// <summary>One call of <c>lab simulate</c>.</summary>
internal sealed class SimulateJob(
    AlgorithmSet algorithms, SimulationRequest request, Scenario scenario, SimulationOptions options, SimulateView view, string? file,
    int threads, TimeSpan shrinkTime, CancellationToken stopped)
{
    public int RunOne()
    {
        var watch = Stopwatch.StartNew();
        var run = new SimulationRun(scenario, options);
        while (!stopped.IsCancellationRequested && run.Step())
        {
            view.Progress(run.Now, request.Time, watch.Elapsed);
        }

        var result = run.Result();
        view.Show(request, scenario, options, result, watch.Elapsed, stopped.IsCancellationRequested);
        if (result.Violation is not null)
        {
            var kept = result.Violation.Property == SimulationRun.Determinism ? null // it would take other steps
                : Keep(Shrunk(request.Seed) ?? (SimulationFile.Of(algorithms, request, result), "The run"));
            view.End(request, scenario, result, kept, VerdictKind.Violated);
            return VerdictKind.Violated.ToExitCode();
        }

        var isWhole = !stopped.IsCancellationRequested;
        var verdict = isWhole && Undecided.Of(scenario, result).IsEmpty ? VerdictKind.Holds : VerdictKind.Undecided;
        var saved = file is not null && isWhole ? Keep((SimulationFile.Of(algorithms, request, result), "The run")) : null;
        view.End(request, scenario, result, saved, verdict);
        return verdict.ToExitCode();
    }

    public int RunMany(int runs, ShareWork<SeedRange, SummaryPart>? share = null)
    {
        var watch = Stopwatch.StartNew();
        var summary = share is null ? RunHere(runs, watch) : RunSpread(runs, watch, share);
        view.Show(request, scenario, options, summary, runs, watch.Elapsed);
        string? kept = null;
        if (!summary.Failures.IsEmpty && !stopped.IsCancellationRequested && summary.Failures.All(failure => failure.Property != SimulationRun.Determinism))
        {
            kept = Shrunk(Earliest(summary.Failures)) is { } shrunk ? Keep(shrunk) : null;
        }

        var verdict = !summary.Failures.IsEmpty || summary.Estimates.Any(estimate => estimate.Holds == false) ? VerdictKind.Violated
            : summary.Runs < runs || !Undecided.Of(scenario, summary).IsEmpty ? VerdictKind.Undecided
            : VerdictKind.Holds;
        view.End(request, scenario, options, summary, kept, verdict);
        return verdict.ToExitCode();
    }

    private SimulationSummary RunHere(int runs, Stopwatch watch) =>
        Simulator.RunMany(scenario, options, Enumerable.Range(0, runs).Select(i => request.Seed + i), batch: new BatchOptions
        {
            Threads = threads,
            Cancellation = stopped,
            Progress = summary => view.Progress(summary, runs, watch.Elapsed),
        });

    private SimulationSummary RunSpread(int runs, Stopwatch watch, ShareWork<SeedRange, SummaryPart> share)
    {
        var summary = new SimulationSummary(scenario, options);
        var work = new DivisibleWork<SeedRange, SummaryPart>(
            runs, SeedRange.MaxCount, (first, count) => SeedRange.Of(request, first, count), (_, part) =>
            {
                summary.Add(part);
                view.Progress(summary, runs, watch.Elapsed);
            });
        summary.AddStopped(share(work, threads, stopped));
        return summary;
    }

    /// <summary>The seed whose run is the shortest. What a property of the scenario finds comes before what stopped a role.</summary>
    private long Earliest(Seq<SimulationFailure> failures) => failures
        .OrderBy(failure => SimulateView.PropertiesOf(scenario, options).All(property => property.Name != failure.Property))
        .ThenBy(failure => failure.At).ThenBy(failure => failure.Seed)
        .First().Seed;

    /// <returns>The smallest violation; null where it was interrupted before it had happened again.</returns>
    private (SimulationFile Run, string What)? Shrunk(long seed)
    {
        var shrunk = Shrinker.Shrink(scenario, options with { Seed = seed }, new ShrinkOptions
        {
            Limit = shrinkTime,
            Threads = threads,
            Cancellation = stopped,
            Progress = view.Progress,
        });
        if (shrunk is null)
        {
            return null;
        }

        view.Show(shrunk);
        return (SimulationFile.Of(algorithms, request, shrunk), shrunk.IsMinimal ? "The smallest schedule" : "The schedule");
    }

    /// <returns>The file that holds the run; null where it cannot be written, which changes no verdict.</returns>
    private string? Keep((SimulationFile Run, string What) kept)
    {
        var path = file ?? $"{request.Name.Replace(':', '-')}.run.json";
        try
        {
            kept.Run.WithStory(algorithms).Save(path, kept.What);
        }
        catch (CommandFailed error)
        {
            view.NotSaved(error.Message);
            return null;
        }

        view.Saved(path, kept.What);
        return path;
    }
}
