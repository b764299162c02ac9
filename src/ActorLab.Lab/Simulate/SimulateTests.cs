using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab simulate --tests</c>: all tests of a project, each under many schedules.</summary>
internal static class SimulateTests
{
    private static readonly Option<string> Tests = Switches.Text("--tests", "The test project, its folder or its dll", "PATH", "none");
    private static readonly Option<int> Runs = RunSwitches.Runs("How many schedules each test gets", 100);
    private static readonly Option<string> Filter = Switches.Text("--filter", "Which of the tests, as for dotnet test", "TEXT", "all");

    private static readonly Option<string> KnownFlaky = Switches.Text(
        "--known-flaky", "A file with the names of tests that may be flaky or not simulated, one on each line", "FILE", "none");

    public static Command Build()
    {
        var command = new Command(
            "simulate",
            "Run each test of a project under many schedules, in virtual time, and say which are flaky and why. The project may use "
            + $"xunit, NUnit or MSTest.\n\n{SearchSwitches.ExitCodes}");
        command.AddAll([Tests, Filter, KnownFlaky, AppSwitches.Env, SubjectSwitches.LoadAfresh, SubjectSwitches.Preempt]);
        command.AddAll([Runs, .. SearchSwitches.OfAll]);
        command.SetAction(parsed => Run(RequestOf(parsed), FilterOf(parsed), SearchSwitches.ReportsOf(parsed)));
        return command;
    }

    private static SuiteRequest RequestOf(ParseResult parsed)
    {
        var app = SubjectSwitches.ReadTests(parsed, parsed.GetRequiredValue(Tests), new(TestSource.Project, Name: null));
        var seed = SearchSwitches.SeedOf(parsed);
        var runs = parsed.GetRequiredValue(Runs);
        var request = new SuiteRequest(app, SearchSwitches.SchedulesOf(parsed), seed, runs, SearchSwitches.RootOf(parsed))
        {
            Known = parsed.Given(KnownFlaky) is { } file ? KnownTests.Read(file) : KnownTests.None,
        };
        return SearchSwitches.WithLimits(request, parsed);
    }

    private static Func<ListedTest, bool> FilterOf(ParseResult parsed) =>
        parsed.Given(Filter) is { } filter ? TestFilter.Parse(filter) : _ => true;

    private static async Task<int> Run(SuiteRequest request, Func<ListedTest, bool> isWanted, RunReports reports)
    {
        var io = PbmIo.OfProcess();
        var renderer = Renderers.For(io, json: false);
        var view = new SuiteView(renderer, io.OutIsTerminal);
        SuiteSearch? search = null;
        var name = request.App.Apps[0];
        var watch = new Stopwatch();
        using var signals = new StopSignals();
        var trouble = await SimulationTrouble.Of(
            async () =>
            {
                using var launcher = await WorkerLauncher.Prepare(request.App, null, view.Remark, signals.Token).ConfigureAwait(false);
                name = launcher.Application.Name;
                watch.Start();
                search = new SuiteSearch(
                    launcher, request, (test, done) => view.Progress(test, done, search!.Count, watch.Elapsed), signals.Token);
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
            cases.Add(new(name, "all other tests", 0, VerdictKind.Undecided, null, trouble, []));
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
