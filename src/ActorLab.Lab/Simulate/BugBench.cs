using System.CommandLine;
using System.Diagnostics;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab bench bugs</c>: how long the plain search takes to find each of a list of real bugs.</summary>
internal static class BugBench
{
    private static readonly Argument<string[]> Names = new("name") { Description = "Which bugs; by default all" };
    private static readonly Option<string> List = Switches.Text("--list", "The list of bugs", "FILE", "tests/fixtures/Bugs/yardstick.json");
    private static readonly Option<string> For = Switches.Text("--for", "How long to search for each", "TIME", "10m");
    private static readonly Option<int> Threads = RunSwitches.Threads("How many workers");

    private static readonly Option<int> FixedRuns = Switches.Number(
        "--fixed-runs", "How many runs the version with the fix gets, or twice those that found the bug; 0 for none", 35, 0, 100_000);

    public static Command Build()
    {
        var command = new Command("bugs", "The time to find real bugs of Akka.NET. Exit code 1 if one is missed, or found after its fix.")
        {
            Names, List, For, FixedRuns, Threads,
        };
        command.SetAction(Run);
        return command;
    }

    private static async Task<int> Run(ParseResult parsed)
    {
        var bugs = KnownBug.Read(parsed.GetRequiredValue(List), parsed.GetValue(Names) ?? []);
        var limit = parsed.Time(For);
        var renderer = Renderers.For(PbmIo.OfProcess(), json: false);
        var view = new SearchView(renderer, isTerminal: false) { ShowsSum = false };
        var rows = new List<Cell[]>();
        var failed = new List<string>();
        using var signals = new StopSignals();
        var trouble = await SimulationTrouble.Of(MeasureAll, signals.Token).ConfigureAwait(false);
        new OutputWriter(renderer.Show).Table(["bug", "Akka", "found", Column.Right("search"), "with the fix"], rows);
        return trouble is not null ? throw new CommandFailed(trouble)
            : failed.Count > 0 ? throw new CommandFailed($"Missed, or found after the fix: {string.Join(", ", failed)}.")
            : ExitCode.Success;

        async Task MeasureAll()
        {
            foreach (var bug in bugs)
            {
                var (runs, took) = await Search(bug, bug.Has, seeds: null).ConfigureAwait(false);
                var first = runs.FirstOrDefault(bug.Explains);
                var isFound = first is not null;
                var again = isFound && bug.FixedIn is { } version && parsed.GetRequiredValue(FixedRuns) is > 0 and var seeds
                    ? (await Search(bug, version, Math.Max(seeds, 2 * (int)first!.Seed)).ConfigureAwait(false)).Runs
                    : [];
                var isGone = !again.Any(bug.Explains) && (again.Count == 0 || again.Any(run => run.Verdict == VerdictKind.Holds));
                if (!isFound || !isGone)
                {
                    failed.Add(bug.Name);
                }

                rows.Add([bug.Name, bug.Has, FindOf(first, runs), $"{took.TotalSeconds:0} s", ControlOf(bug, again)]);
            }
        }

        async Task<(IReadOnlyList<TestRecord> Runs, TimeSpan Took)> Search(KnownBug bug, string version, int? seeds)
        {
            view.Remark($"{bug.Name} on Akka.NET {version}");
            Environment.SetEnvironmentVariable("AKKA", version);
            var app = new AppRequest([bug.App]) { FailsOnAkkaGaps = bug.AkkaGaps, UsesPostgres = bug.Postgres };
            using var launcher = await WorkerLauncher.Prepare(app, null, _ => { }, signals.Token).ConfigureAwait(false);
            using var pool = new WorkerPool(launcher);
            var storms = new StormOptions(FaultTable.WideName);
            var request = new ClusterRequest(app, storms, 1, seeds ?? RunSwitches.MaxRuns, Path.GetFullPath(TestFolder.Usual))
            {
                Threads = parsed.GetRequiredValue(Threads),
                For = limit,
                GoesOn = run => seeds is not null || !bug.Explains(run),
                Explains = false,
            };
            var search = new SeedSearch(pool, request, view, signals.Token);
            var watch = Stopwatch.StartNew();
            await search.Run(spread: null).ConfigureAwait(false);
            return (search.Records, watch.Elapsed);
        }
    }

    /// <summary>The plain command would stop at another failure that comes first, so those are counted.</summary>
    private static Cell FindOf(TestRecord? found, IReadOnlyList<TestRecord> runs)
    {
        var others = runs.TakeWhile(run => !ReferenceEquals(run, found)).Count(run => run.Verdict != VerdictKind.Holds);
        var after = others == 0 ? "" : $", after {Counted.Of(others, "other failure")}";
        return found is null
            ? Cell.Bad($"not in {Counted.Of(runs.Count, "run")}{after}")
            : Cell.Good($"seed {found.Seed}, {found.Simulation?.Strategy}{after}");
    }

    private static Cell ControlOf(KnownBug bug, IReadOnlyList<TestRecord> runs) =>
        bug.FixedIn is null ? Cell.Dim("no fix yet")
        : runs.Count == 0 ? Cell.Dim("not tried")
        : $"{bug.FixedIn}: in {runs.Count(bug.Explains)} of {runs.Count} runs; {runs.Count(run => run.Verdict == VerdictKind.Holds)} hold";
}
