using System.CommandLine;
using System.CommandLine.Invocation;
using System.Text.Json;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Seeded;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary>Adds <c>--app</c> to <c>lab simulate</c>, which by itself knows only roles.</summary>
internal static class SimulateApp
{
    public const int MaxRuns = 1_000_000;

    private static readonly Option<string> Test = new("--test")
    {
        Description = "Run one test method with local actors under many schedules, in the place of a cluster",
        HelpName = "CLASS.METHOD",
    };

    private static readonly Option<int?> Nodes = Switches.NumberIfGiven(
        "--nodes", "How many nodes the application has", 1, Application.MaxNodes);
    private static readonly Option<int?> Rate = Switches.NumberIfGiven("--rate", "The application's operations a second", 1, 1_000);
    private static readonly Option<string> Recovery =
        Switches.Text("--recovery", "How soon the application's nodes must serve after the healing", "TIME", "from its settings");

    private static readonly Option<bool> KeepGoing = Switches.Flag(
        "--keep-going", "Run all of the application's seeds, even after one has failed");
    private static readonly Option<bool> LoadAfresh = Switches.Flag(
        AppRequest.LoadAfresh, "Load the application anew for every start of a node, so that no static field survives; slower");
    private static readonly Option<string> Store = Switches.Choice(
        "--store", "The application's database: SQLite for its journal, or a private PostgreSQL for all", "sqlite", "sqlite", "postgres");
    private static readonly Option<string> JUnit = Switches.Text(
        "--junit", "Also write the application's verdicts as JUnit XML", "FILE", "none");

    private static readonly Option<string> UpgradeFrom = Switches.Text(
        "--upgrade-from", "Start with this older build of the application, roll the new one out under load, and roll back", "PATH", "none");

    private static readonly Option<string> For = Switches.Text("--for", "Try the application's seeds for this long", "TIME", "no limit");

    private static readonly Option<string> StrategyName = Switches.Choice(
        "--strategy", "How the application's next step is chosen", "mixed",
        ["mixed", .. Enum.GetNames<Strategy>().Select(name => name.ToLowerInvariant())]);

    private static readonly Option<string> Stall = Switches.Text(
        "--stall", "How long the application's work may wait for a processor", "TIME", Durations.Format(Scheduling.UsualStall));

    /// <summary>The switches that say what runs. A machine that shares the work has them too.</summary>
    public static IEnumerable<Option> Subject =>
    [
        .. AppSwitches.All, AppSwitches.Settings, Nodes, Test, LoadAfresh, Store, AppSwitches.Sql, UpgradeFrom, AppSwitches.FailOnAkkaGaps,
    ];

    public static Command AddTo(Command simulate)
    {
        var ofRoles = (SynchronousCommandLineAction)simulate.Action!;
        Option[] own = [.. Subject, Rate, Recovery, KeepGoing, JUnit, For, StrategyName, Stall];
        Array.ForEach([.. own, .. SimulateTests.All], simulate.Options.Add);
        simulate.Description += "\n\nWith --app, your own Akka.NET application runs from the seed. The faults are wide by default, rates "
            + "follow its cluster's settings, and the time after clock= is how far its clocks may be off (1s by default). "
            + "--out is a folder, --json prints a line for each run, "
            + "and the first failure ends the search."
            + "\n\nWith --tests, the tests that you already have run in virtual time, and --json prints a line for each test.";
        simulate.SetAction(parsed =>
            SimulateTests.IsAsked(parsed) ? SimulateTests.Run(parsed, WithSchedules(parsed, new(FaultList.None, null, null, null, null)))
            : SubjectOf(parsed, own) is var (app, nodes) ? Run(parsed, app, nodes)
            : Task.FromResult(ofRoles.Invoke(parsed)));
        return simulate;
    }

    /// <param name="parsed">The command line.</param>
    /// <param name="own">The switches that need <c>--app</c>.</param>
    /// <returns>Null without <c>--app</c>.</returns>
    public static (AppRequest App, int? Nodes)? SubjectOf(ParseResult parsed, IEnumerable<Option> own)
    {
        var settings = parsed.GetRequiredValue(AppSwitches.Settings);
        if (AppSwitches.Read(parsed, settings, []) is not { } app)
        {
            return own.FirstOrDefault(option => parsed.IsGiven(option.Name)) is { } stray
                ? throw new BadInput($"{stray.Name} is for an application: add --app PATH.")
                : null;
        }

        try
        {
            LabHocon.FromPairs(settings);
        }
        catch (NodeRefusal e)
        {
            throw new BadInput(e.Message);
        }

        app = app.WithPostgres(parsed, isOwn: parsed.GetRequiredValue(Store) == "postgres");
        app = app with { UpgradeFrom = parsed.Given(UpgradeFrom) };
        if (app.UsesPostgres && parsed.GetValue(Test) is not null)
        {
            throw new BadInput("--store does not apply to --test: leave it out.");
        }

        return parsed.GetValue(Test) is { } test && (app.Apps.Count > 1 || test.Length == 0)
            ? throw new BadInput("--test needs the name of a method, and one --app with the project or file that has it.")
            : (app with { Test = parsed.GetValue(Test), LoadsAfresh = parsed.GetValue(LoadAfresh) }, parsed.GetValue(Nodes));
    }

    private static async Task<int> Run(ParseResult parsed, AppRequest app, int? nodes)
    {
        var request = RequestOf(parsed, app) with { Nodes = nodes };
        var junit = parsed.Given(JUnit.Name);
        var io = PbmIo.OfProcess();
        var renderer = Renderers.For(io, json: false);
        var spread = SpreadLab.Of(parsed, null);
        var view = new SearchView(renderer, io.OutIsTerminal);
        var search = default(SeedSearch);
        var reports = RunReports.Try(request.Root, junit, parsed.GetRequiredValue<bool>("--json"));
        using var signals = new StopSignals();
        var trouble = await SimulationTrouble.Of(
            async () =>
            {
                using var pool = await WorkerPool.Start(app, nodes, view.Remark, signals.Token).ConfigureAwait(false);

                // Faults that make no sense are refused before any worker starts.
                (request.StormOptions with { Plan = null }).StormOf(request.Seed, pool.Application, patience: TimeSpan.FromSeconds(5));
                search = new SeedSearch(pool, request, view, signals.Token);
                await search.Run(spread is null ? null : spread.Share).ConfigureAwait(false);
            },
            signals.Token).ConfigureAwait(false);
        List<TestRecord> records = [.. search?.Records ?? []];
        if (trouble is not null && !records.Exists(record => record.Verdict != RunVerdict.Holds))
        {
            var seed = request.Seed + records.Count;
            records.Add(TestRecord.NotMade(app.Test ?? Path.GetFileName(app.Apps[0]), seed, request.CommandFor(seed), trouble));
        }

        reports.Write(records, trouble, io);
        return records.Select(record => record.Verdict).Worst().ToExitCode();
    }

    private static SearchRequest RequestOf(ParseResult parsed, AppRequest app)
    {
        string[] ofClusters =
        [
            "--faults", "--plan", "--time", "--rate", "--recovery", "--nodes", "--seed-nodes", "--settings", "--arg", UpgradeFrom.Name,
            AppRequest.FailOnAkkaGaps,
        ];
        if (((string[])["--list", "--set", "--quiet", .. app.Test is null ? [] : ofClusters])
            .FirstOrDefault(name => parsed.IsGiven(name)) is { } stray)
        {
            throw new BadInput($"{stray} does not apply to {(app.Test is null ? "an application" : "--test")}: leave it out.");
        }

        TimeSpan? Time(string name) => parsed.Given(name) is { } text ? TestCommand.TimeOf(name, text) : null;
        var plan = parsed.Given("--plan");
        var seed = parsed.GetRequiredValue<string>("--seed");
        var runs = parsed.GetValue<int?>("--runs") ?? (parsed.IsGiven(For) ? MaxRuns : 1);
        var stormOptions = new StormOptions(
            parsed.Given("--faults") ?? (plan is null && app.UpgradeFrom is null ? FaultTable.WideName : FaultList.None),
            plan is null ? null : JsonSerializer.Serialize(SimulateCommand.PlanIn(plan), FaultJson.Options),
            Time("--time"), parsed.GetValue(Rate), Time(Recovery.Name));
        stormOptions = WithSchedules(parsed, stormOptions);
        return parsed.GetValue<string>("name") is not null ? throw new BadInput("lab simulate takes a scenario or --app, not both.")
            : runs > MaxRuns ? throw new BadInput($"An application takes up to {MaxRuns:N0} runs at a time: go on with a later --seed.")
            : new SearchRequest(
                app, stormOptions, GivenSwitches.SeedOf(seed), runs, Path.GetFullPath(parsed.Given("--out") ?? TestFolder.Usual))
            {
                PlanFile = plan,
                For = Time(For.Name),
                Threads = parsed.GetRequiredValue<int>("--threads"),
                ShrinkTime = TestCommand.ShrinkTimeOf(parsed.Given("--shrink-time") ?? "1m"),
                GoesOn = run => run.Verdict == RunVerdict.Holds || parsed.GetRequiredValue(KeepGoing),
            };
    }

    private static StormOptions WithSchedules(ParseResult parsed, StormOptions options) => options with
    {
        Strategy = Enum.TryParse<Strategy>(parsed.GetRequiredValue(StrategyName), ignoreCase: true, out var strategy) ? strategy : null,
        MaxStall = parsed.Given(Stall) is { } stall ? StallOf(stall) : null,
    };

    private static TimeSpan StallOf(string text) => text == "0" ? TimeSpan.Zero
        : Durations.TryParse(text, out var time) && time.TotalMinutes is >= 0 and <= 1 ? time
        : throw new BadInput($"{Stall.Name} needs a time from 0 to 1m, such as 50ms, not \"{SafeText.Shorten(text, 40)}\".");
}
