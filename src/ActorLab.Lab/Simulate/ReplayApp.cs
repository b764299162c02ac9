using System.CommandLine;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>lab replay</c> for the <c>run.json</c> of an application or a test.</summary>
internal sealed class ReplayApp : IOtherReplay
{
    private static readonly Option<int> Schedules = Switches.Number(
        "--schedules", "How many schedules an application's faults and operations get if its steps have changed", 100, 1, 100_000);

    private static readonly Option<string> Until = Switches.Text(
        "--until", "Stop an application's run at this time of its trace; in a terminal, open a prompt there", "TIME", "the end");

    private static readonly Option<bool> Debug = Switches.Flag(
        "--debug", "Wait for a debugger before an application's run; with --until, break in your first handler from then on");

    private static readonly Option<bool> Prompt = Switches.Flag(
        "--prompt", "Open a prompt at the start of an application's run, or at --until; it also reads a pipe");

    private static readonly Option<bool> Yes = Switches.Flag("--yes", "Build and run the application that the file names without asking");

    public string Help =>
        "The run.json of lab simulate --app builds and runs the application that it names: 1 if it fails, 0 if it holds, 3 if undecided.";

    public IEnumerable<Option> Options => [Until, Prompt, Debug, Yes, Schedules, AppSwitches.Allow];

    public Task<int>? TryRun(ReplayRequest request, ParseResult parsed)
    {
        if (request.Paths is not [var path] || !StormFile.IsOne(path))
        {
            return new Option[] { Until, Prompt, Debug, Schedules, AppSwitches.Allow }.FirstOrDefault(parsed.IsGiven) is { } stray
                ? throw new BadInput($"{stray.Name} is for a run of lab simulate --app: leave it out.")
                : null;
        }

        var file = StormFile.Load(path);
        var io = PbmIo.OfProcess();
        var mode = ModeOf(request, parsed, hasStorm: file.Storm is not null, isTerminal: io.InIsTerminal && io.OutIsTerminal);
        ReplayConsent.OfUser.Require(path, file.App, parsed.GetRequiredValue(Yes), io);
        var allowed = AllowedFor(file, mode, parsed);
        var words = (allowed ?? []).Select(entry => $"{AppSwitches.Allow.Name}={entry}").Prepend(path).Select(ShellWord.Of);
        return Run(file with { App = file.App with { Allowed = allowed } }, $"lab replay {string.Join(' ', words)}", mode, io);
    }

    private static List<string>? AllowedFor(StormFile file, Mode mode, ParseResult parsed)
    {
        if (mode is Mode.OnCluster)
        {
            return AppSwitches.AllowedBy(parsed);
        }

        return parsed.IsGiven(AppSwitches.Allow) && file.App.Subject is not Subject.Tests { Source: TestSource.Method }
            ? throw new BadInput($"This simulation reaches nothing real: leave {AppSwitches.Allow.Name} out.")
            : AppSwitches.PathsAllowedBy(parsed);
    }

    private static Mode ModeOf(ReplayRequest request, ParseResult parsed, bool hasStorm, bool isTerminal)
    {
        var debugs = parsed.GetRequiredValue(Debug);
        var wantsPrompt = parsed.GetRequiredValue(Prompt);
        TimeSpan? until = parsed.IsGiven(Until) ? parsed.TimeOrZero(Until) : null;
        if (request.WantsDiagram || request.KeepsCluster)
        {
            throw new BadInput(
                "An application's replay takes only --until, --prompt, --debug, --schedules, --yes, --allow and --on-cluster: "
                + "its report has the diagram.");
        }

        if (request.IsOnCluster)
        {
            return until is null && !wantsPrompt && !debugs && hasStorm ? new Mode.OnCluster() : throw new BadInput(
                "--on-cluster plays a cluster's faults in real time, so it takes no --until, --debug or test of local actors.");
        }

        var canPrompt = hasStorm && !debugs;
        if (wantsPrompt && !canPrompt)
        {
            throw new BadInput("--prompt needs the run of a cluster, and takes no --debug.");
        }

        if (wantsPrompt || (canPrompt && isTerminal && until is not null))
        {
            return new Mode.WithPrompt(until ?? TimeSpan.Zero);
        }

        Breakpoint? breakpoint = debugs ? new Breakpoint.Debug(until) : until is { } at ? new Breakpoint.Stop(at) : null;
        return new Mode.Simulated(breakpoint, parsed.GetRequiredValue(Schedules));
    }

    private static async Task<int> Run(StormFile kept, string command, Mode mode, PbmIo io)
    {
        var renderer = Renderers.For(io, json: false);
        var view = new SearchView(renderer, io.OutIsTerminal);
        var file = kept with { App = WithheldSecrets.OfUser.Restore(kept.App, kept.Withheld, view.Warn) };
        var root = Path.GetFullPath(TestFolder.Usual);
        TestFolder.Try(root);

        var exit = ExitCode.Undecided;
        using var signals = new StopSignals();
        var trouble = await SimulationTrouble.Of(async () => exit = await Replay(signals.Token).ConfigureAwait(false), signals.Token)
            .ConfigureAwait(false);
        if (trouble is not null)
        {
            renderer.Show(new Output.Error(Secrets.Hide(trouble)));
        }

        return exit;

        async Task<int> Replay(CancellationToken stopped)
        {
            if (mode is Mode.OnCluster)
            {
                return await OnCluster(file, command, root, new TestView(renderer, io.OutIsTerminal), stopped).ConfigureAwait(false);
            }

            using var launcher = await WorkerLauncher.Prepare(file.App, file.Nodes, view.Remark, stopped).ConfigureAwait(false);
            using var pool = new WorkerPool(launcher);
            var replay = new KeptReplay(file, pool, root, command, view, stopped);
            if (mode is Mode.Simulated simulated)
            {
                return (await replay.Run(simulated.Breakpoint, simulated.Schedules).ConfigureAwait(false)).ToExitCode();
            }

            var (run, story) = await replay.StopAt(((Mode.WithPrompt)mode).At).ConfigureAwait(false);
            await new StoppedPrompt(run, story).Run(io, renderer, stopped).ConfigureAwait(false);
            return ExitCode.Undecided;
        }
    }

    private static async Task<int> OnCluster(StormFile file, string command, string root, TestView view, CancellationToken stopped)
    {
        var storm = file.Storm!;
        var request = new TestRequest("replay", new Dictionary<string, string>(), file.Seed, storm.Time)
        {
            UserCode = file.App,
            Nodes = file.Nodes,
            Recovery = file.Recovery,
            OtherCommand = $"{command} --on-cluster",
        };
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
        HeldRuns.Prune(job.Records);

        // Processes keep no order of steps, so a run that holds there does not show that the failure is gone.
        return job.Trouble is { } trouble ? throw new CommandFailed(trouble)
            : job.Exit == ExitCode.Success ? ExitCode.Undecided
            : job.Exit;
    }

    /// <summary>The ways in which a file is replayed.</summary>
    private abstract record Mode
    {
        public sealed record Simulated(Breakpoint? Breakpoint, int Schedules) : Mode;

        public sealed record WithPrompt(TimeSpan At) : Mode;

        public sealed record OnCluster : Mode;
    }
}
