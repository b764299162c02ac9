using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>lab simulate --tests</c>: all tests of a project, each under many schedules.</summary>
internal static class SimulateTests
{
    private const int UsualRuns = 100;

    private static readonly Option<string> Filter = Switches.Text("--filter", "Which of the tests, as for dotnet test", "TEXT", "all");

    private static readonly Option<string> KnownFlaky = Switches.Text(
        "--known-flaky", "A file with the names of tests that may be flaky or not simulated, one on each line", "FILE", "none");

    /// <summary>The switches of <c>lab simulate</c> that apply to tests too.</summary>
    private static readonly string[] Shared =
    [
        "--runs", "--seed", "--threads", "--shrink-time", "--out", "--json", "--junit", "--env", "--strategy", "--stall",
        AppRequest.LoadAfresh,
    ];

    public static Option<string> Tests { get; } = Switches.Text(
        "--tests", $"Run each test of this project under many schedules ({UsualRuns} by default), and say which are flaky", "PATH", "none");

    public static IEnumerable<Option> All => [Tests, Filter, KnownFlaky];

    /// <exception cref="BadInput">A switch of the tests is given without them.</exception>
    public static bool IsAsked(ParseResult parsed) => parsed.IsGiven(Tests)
        || (All.FirstOrDefault(parsed.IsGiven) is { } stray ? throw new BadInput($"{stray.Name} is for tests: add --tests PATH.") : false);

    public static Task<int> Run(ParseResult parsed, StormOptions options)
    {
        var stray = parsed.CommandResult.Command.Options.Except(All)
            .FirstOrDefault(one => parsed.IsGiven(one) && !Shared.Contains(one.Name));
        if ((stray?.Name ?? parsed.GetValue<string>("name")) is { } name)
        {
            throw new BadInput($"{SafeText.Shorten(name, 60)} does not apply to --tests: leave it out.");
        }

        var runs = parsed.GetValue<int?>("--runs") ?? UsualRuns;
        var app = new AppRequest([parsed.GetRequiredValue(Tests)])
        {
            Test = "",
            IsTestProject = true,
            Environment = parsed.GetRequiredValue<IReadOnlyDictionary<string, string>>("--env"),
            LoadsAfresh = parsed.GetValue<bool>(AppRequest.LoadAfresh),
        };
        var root = Path.GetFullPath(parsed.Given("--out") ?? TestFolder.Usual);
        var request = new SuiteRequest(app, options, GivenSwitches.SeedOf(parsed.GetRequiredValue<string>("--seed")), runs, root)
        {
            Threads = parsed.GetRequiredValue<int>("--threads"),
            ShrinkTime = TestCommand.ShrinkTimeOf(parsed.Given("--shrink-time") ?? "1m"),
            Known = parsed.Given(KnownFlaky) is { } file ? KnownTests.Read(file) : KnownTests.None,
        };
        var isWanted = parsed.Given(Filter) is { } filter ? TestFilter.Parse(filter) : _ => true;
        return runs > SimulateApp.MaxRuns
            ? throw new BadInput($"A test takes up to {SimulateApp.MaxRuns:N0} runs at a time: go on with a later --seed.")
            : Run(request, isWanted, parsed.Given("--junit"), parsed.GetRequiredValue<bool>("--json"));
    }

    public static async Task<int> Run(SuiteRequest request, Func<ListedTest, bool> isWanted, string? junit, bool json)
    {
        var io = PbmIo.OfProcess();
        var renderer = Renderers.For(io, json: false);
        var view = new SuiteView(renderer, io.OutIsTerminal);
        var reports = RunReports.Try(request.Root, junit, json);
        var search = default(SuiteSearch);
        var name = request.App.Apps[0];
        var watch = new Stopwatch();
        using var signals = new StopSignals();
        var trouble = await SimulationTrouble.Of(
            async () =>
            {
                using var pool = await WorkerPool.Start(request.App, null, view.Remark, signals.Token).ConfigureAwait(false);
                name = pool.Application.Name;
                watch.Start();
                search = new SuiteSearch(
                    pool, request, (test, done) => view.Progress(test, done, search!.Count, watch.Elapsed), signals.Token);
                await search.Run(isWanted).ConfigureAwait(false);
            },
            signals.Token).ConfigureAwait(false);
        var tests = search?.Verdicts ?? [];
        view.Show(name, tests, search?.Count ?? 0, request, watch.Elapsed);
        if (tests.Any(test => KnownTests.MayBeListed(test) && !test.IsKnown))
        {
            var list = Path.Combine(request.Root, KnownTests.FileName);
            KnownTests.Write(list, tests);
            view.ShowList(list);
        }

        List<JUnitCase> cases = [.. tests.Select(CaseOf)];
        if (trouble is not null)
        {
            cases.Add(new(name, "all other tests", 0, RunVerdict.Undecided, null, trouble, []));
        }

        reports.Write(
            JUnitFile.Of($"lab simulate {name}", cases), tests.Select(test => JsonSerializer.Serialize(test, NodeJson.RequestOptions)),
            trouble, io);
        return cases.Select(one => one.Verdict).Worst().ToExitCode();
    }

    private static JUnitCase CaseOf(TestVerdict test) => new(
        test.Class, test.Name, test.Seconds, test.Counts, SuiteView.WordOf(test.Status), test.Sentence, [.. SuiteView.DetailsOf(test)])
    {
        IsSkipped = test.IsKnown || test.Status == TestStatus.Skipped,
    };
}
