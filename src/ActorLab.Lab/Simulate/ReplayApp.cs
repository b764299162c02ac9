using System.CommandLine;
using System.CommandLine.Invocation;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary>Adds the runs of <c>lab simulate --app</c> to <c>lab replay</c>.</summary>
internal static class ReplayApp
{
    private static readonly Option<int> Schedules = Switches.Number(
        "--schedules", "How many schedules an application's faults and operations get if its steps have changed", 100, 1, 100_000);

    private static readonly Option<string> Until = Switches.Text(
        "--until", "Stop an application's run at this time of its story; in a terminal, open a prompt there", "TIME", "the end");

    private static readonly Option<bool> Debug = Switches.Flag(
        "--debug", "Wait for a debugger before an application's run; with --until, break in your first handler from then on");

    private static readonly Option<bool> Prompt = Switches.Flag(
        "--prompt", "Open a prompt at the start of an application's run, or at --until; it also reads a pipe");

    private static readonly Option<bool> Yes = Switches.Flag("--yes", "Build and run the application that the file names without asking");

    public static Command AddTo(Command replay)
    {
        var ofRoles = (AsynchronousCommandLineAction)replay.Action!;
        replay.Options.Add(Until);
        replay.Options.Add(Prompt);
        replay.Options.Add(Debug);
        replay.Options.Add(Yes);
        replay.Options.Add(Schedules);
        replay.Description += "\nThe run.json of lab simulate --app builds and runs the application that it names: 1 if it fails, 0 if it "
            + "holds, 3 if undecided.";
        replay.SetAction((parsed, stopped) =>
            parsed.GetRequiredValue<string[]>("file") is [var path] && StormFile.IsOne(path) ? Run(parsed, path)
            : new Option[] { Until, Prompt, Debug, Schedules }.FirstOrDefault(parsed.IsGiven) is { } stray
                ? throw new BadInput($"{stray.Name} is for a run of lab simulate --app: leave it out.")
            : ofRoles.InvokeAsync(parsed, stopped));
        return replay;
    }

    private static async Task<int> Run(ParseResult parsed, string path)
    {
        var file = StormFile.Load(path);
        var io = PbmIo.OfProcess();
        var isOnCluster = parsed.GetRequiredValue<bool>("--on-cluster");
        TimeSpan? until = parsed.IsGiven(Until)
            ? TestCommand.TimeOf(Until.Name, parsed.GetRequiredValue(Until))
            : parsed.GetRequiredValue(Prompt) ? TimeSpan.Zero : null;
        if (DiagramOutputs.AnyWanted(parsed) || parsed.GetRequiredValue<bool>("--keep"))
        {
            throw new BadInput(
                "An application's replay takes only --until, --prompt, --debug, --schedules, --yes and --on-cluster: "
                + "its report has the diagram.");
        }

        if (isOnCluster && (until is not null || parsed.GetRequiredValue(Debug) || file.Storm is null))
        {
            throw new BadInput(
                "--on-cluster plays a cluster's faults in real time, so it takes no --until, --debug or test of local actors.");
        }

        var canPrompt = until is not null && file.Storm is not null && !parsed.GetRequiredValue(Debug);
        if (parsed.GetRequiredValue(Prompt) && !canPrompt)
        {
            throw new BadInput("--prompt needs the run of a cluster, and takes no --debug.");
        }

        var prompts = canPrompt && (parsed.GetRequiredValue(Prompt) || (io.InIsTerminal && io.OutIsTerminal));
        ReplayConsent.OfUser.Require(path, file.App, parsed.GetRequiredValue(Yes), io);
        var renderer = Renderers.For(io, json: false);
        file = file with { App = WithheldSecrets.OfUser.Restore(file.App, file.Withheld, new SearchView(renderer, io.OutIsTerminal).Warn) };
        var root = Path.GetFullPath(TestFolder.Usual);
        var exit = ExitCode.Undecided;
        var request = new TestRequest("replay", new Dictionary<string, string>(), file.Seed, file.Storm?.Time ?? default)
        {
            UserCode = file.App,
            Nodes = file.Nodes,
            Recovery = file.Recovery,
            OtherCommand = $"lab replay {ShellWord.Of(path)}{(isOnCluster ? " --on-cluster" : "")}",
        };
        TestFolder.Try(root);
        using var signals = new StopSignals();
        var options = new StormOptions(FaultList.None, null, null, null, file.Recovery);
        var job = new SimulationJob(file.Seed, options with { Strategy = file.Strategy, MaxStall = file.MaxStall })
        {
            Storm = file.Storm?.ToJson(),
            Folder = TestFolder.For(root, request.Name, request.Seed),
            Command = request.Command(),
            FirstCome = file.FirstCome,
            Until = until,
            WaitsForDebugger = parsed.GetRequiredValue(Debug),
        };
        var trouble = await SimulationTrouble.Of(
            async () => exit = await (isOnCluster
                ? OnCluster(file, request, root, renderer, io.OutIsTerminal, signals.Token)
                : prompts ? Explore(file, job, io, renderer, signals.Token)
                : Simulate(file, job, parsed.GetRequiredValue(Schedules), new SearchView(renderer, io.OutIsTerminal), signals.Token))
                .ConfigureAwait(false),
            signals.Token).ConfigureAwait(false);
        if (trouble is not null)
        {
            renderer.Show(new Output.Error(Secrets.Hide(trouble)));
        }

        return exit;
    }

    /// <summary>Runs it to its end once, for its story, and then opens the prompt at the job's time.</summary>
    private static async Task<int> Explore(StormFile file, SimulationJob job, PbmIo io, IRenderer renderer, CancellationToken stopped)
    {
        var view = new SearchView(renderer, io.OutIsTerminal);
        using var pool = await WorkerPool.Start(file.App, file.Nodes, view.Remark, stopped).ConfigureAwait(false);
        AppFaults.RequireSimulated(file.Storm!.Plan, pool.Application);
        var whole = await pool.DoFresh(job with { Until = null }, stopped).ConfigureAwait(false);
        if (whole.Record.TraceHash != file.TraceHash)
        {
            view.Warn("The steps are not those of the file: the application, its packages, .NET or the lab has changed since.");
        }

        var run = new StoppedRun(pool, job with { Folder = null }) { At = job.Until!.Value };
        await new StoppedPrompt(run, whole.Rows).Run(io, renderer, stopped).ConfigureAwait(false);
        return ExitCode.Undecided;
    }

    private static async Task<int> Simulate(StormFile file, SimulationJob job, int schedules, SearchView view, CancellationToken stopped)
    {
        using var pool = await WorkerPool.Start(file.App, file.Nodes, view.Remark, stopped).ConfigureAwait(false);
        AppFaults.RequireSimulated(file.Storm?.Plan ?? FaultPlan.None, pool.Application);
        var record = TestRecord.NotMade(pool.Application.Name, job.Seed, job.Command, "");
        var trouble = await SimulationTrouble.Of(
            async () => record = (await pool.DoFresh(job, stopped).ConfigureAwait(false)).Record, stopped).ConfigureAwait(false);
        if (record.Verdict == RunVerdict.Undecided)
        {
            record = pool.Logs.Keep(record with { Sentence = trouble ?? record.Sentence }, job.Folder!);
        }

        var wasCutShort = record is { Verdict: RunVerdict.Undecided, Judges.Count: 0 };
        var failsAgain = file.App.IsTestProject && record.Verdict == RunVerdict.Broken;
        if (record.TraceHash == file.TraceHash || failsAgain || wasCutShort || job.Until is not null || job.WaitsForDebugger)
        {
            view.Show(record);
            view.ShowStory(record);
            return record.Exit;
        }

        if (record.Folder is not null)
        {
            Directory.Delete(record.Folder, recursive: true); // the search reports the schedule that matters
        }

        var root = Path.GetFullPath(TestFolder.Usual);
        if (file.App.IsTestProject)
        {
            view.Warn($"That schedule passes now. The code has changed, so the test gets {Counted.Of(schedules, "other schedule")}.");
            var again = new SuiteRequest(file.App with { Test = "" }, job.StormOptions with { Strategy = null }, 1, schedules, root);
            return await SimulateTests.Run(again, test => test.Name == file.App.Test, junit: null, json: false).ConfigureAwait(false);
        }

        view.Warn($"The faults and operations are the same, but not the steps (the file has {file.TraceHash}): "
            + $"the application, its packages, .NET or the lab has changed since. So they get {Counted.Of(schedules, "schedule")}.");
        var request = new SearchRequest(file.App, job.StormOptions with { FixedStorm = job.Storm }, file.Seed, schedules, root)
        {
            Nodes = file.Nodes,
            Threads = Environment.ProcessorCount,
            Command = job.Command,
        };
        var search = new SeedSearch(pool, request, view, stopped);
        await search.Run(spread: null).ConfigureAwait(false);
        var failed = search.Records.Count(one => one.Verdict == RunVerdict.Broken);
        var undecided = search.Records.Count(one => one.Verdict == RunVerdict.Undecided);
        view.Warn($"It fails under {failed} of {Counted.Of(search.Records.Count, "schedule")}."
            + (undecided == 0 ? "" : $" It is undecided under {undecided}, for the reason above."));
        return search.Records.Select(one => one.Verdict).Worst().ToExitCode();
    }

    private static async Task<int> OnCluster(
        StormFile file, TestRequest request, string root, IRenderer renderer, bool isTerminal, CancellationToken stopped)
    {
        var storm = file.Storm!;
        var view = new TestView(renderer, isTerminal);
        var isOfClock = storm.Plan.Schedule.ToLookup(fault => fault.Action is FaultAction.Clock);
        if (isOfClock[true].Any())
        {
            view.Row("left out", "the clock faults, because processes share this machine's clock");
        }

        await using var tester = new AppTester(file.App, AlgorithmIndex.Catalogue, ("sqlite", null), view.Warn)
        {
            Storm = storm with { Plan = storm.Plan with { Schedule = [.. isOfClock[false]] } },
        };
        var job = new TestSeries(tester, view, root, stopped);
        await job.Run(request, runs: 1, shrinkTime: TimeSpan.Zero).ConfigureAwait(false);

        // Processes keep no order of steps, so a run that holds there does not show that the failure is gone.
        return job.Trouble is { } trouble ? throw new CommandFailed(trouble)
            : job.Exit == ExitCode.Success ? ExitCode.Undecided
            : job.Exit;
    }
}
