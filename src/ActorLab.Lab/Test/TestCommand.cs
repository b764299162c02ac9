using System.CommandLine;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab test</c>.</summary>
internal static class TestCommand
{
    /// <summary>What takes the place of one run of a minute where the subject <see cref="TestSubject.ActsOnce"/>.</summary>
    private const int ShortRuns = 40;

    private static readonly TimeSpan ShortTime = TimeSpan.FromSeconds(1);

    private static readonly Argument<string> Name = new("name") { Arity = ArgumentArity.ZeroOrOne, Description = "An algorithm, or a mutant such as raft:forgets-its-vote" };
    private static readonly Option<bool> List = Switches.Flag("--list", "Show the runs that are kept, and which failure is new, still there or gone");
    private static readonly Option<IReadOnlyDictionary<string, string>> Set = Switches.Pairs("--set", "Parameters, such as ranges=4");
    private static readonly Option<string> Seed = RunSwitches.Seed("Determines the faults and the operations");
    private static readonly Option<string> Time = Switches.Text("--time", "How long the faults go on", "TIME", "1m");
    private static readonly Option<string> Faults = Switches.Text("--faults", "all, none, or names with optional rates such as drop=0.05,crash=5s", "LIST", FaultList.All);
    private static readonly Option<string> Plan = Switches.Text("--plan", "A fault plan as JSON; random faults are added only if --faults is given", "FILE", "none");
    private static readonly Option<int> Runs = RunSwitches.Runs("How many runs, one after the other, starting from this seed", 1);
    private static readonly Option<int?> Nodes = Switches.NumberIfGiven("--nodes", "How many nodes", 1, TestSubject.MaxNodes);
    private static readonly Option<int?> Rate = RunSwitches.Rate("Operations a second, of all clients together");
    private static readonly Option<int?> Clients = Switches.NumberIfGiven("--clients", "How many clients, each with one operation under way", 1, 1_000);
    private static readonly Option<string> Recovery = Switches.Text("--recovery", "How soon every node must serve once all is healed and restarted; for an application, by default from its resolver's settings", "TIME", "30s");
    private static readonly Option<string> ShrinkTime = RunSwitches.ShrinkTime("shrinking a failure", "2m");
    private static readonly Option<string> Out = Switches.Text("--out", "Where runs are kept", "DIR", TestFolder.Usual);
    private static readonly Option<string> JUnit = Switches.Text("--junit", "Also write the verdicts as JUnit XML", "FILE", "none");
    private static readonly Option<bool> Json = Switches.Flag("--json", "End with one line of JSON for each run");
    private static readonly Option<bool> Against = Switches.Flag("--against", "Use the running lab, with all its machines, instead of a temporary one");
    private static readonly Option<string> Store = Switches.Text(
        "--store", "Where an application's journal goes: sqlite, or postgres as for lab up; with no connection string, a private server", "STORE", "sqlite");

    private static readonly Option<IReadOnlyDictionary<string, string>> Settings = AppSwitches.Settings;

    private static readonly Option<string> Data = LabAddress.DataSwitch();
    private static readonly Option<int> Port = LabAddress.PortSwitch();

    public static Command Build()
    {
        var command = new Command(
            "test",
            "Run an algorithm, your application with --app, or your program in any language with --bin, on real processes under a workload and seeded faults, heal, wait for recovery, check what the clients saw, and write a report.\n\n"
            + $"Faults, of which all means all that the algorithm promises to survive:\n{FaultHelp.For(FaultHosts.Processes)}\n\n"
            + "Exit code: 0 everything held; 1 something broke; 2 bad input; 3 undecided: nothing succeeded, most operations had no answer, no fault struck, something could not be checked, the nodes did not start, or it was interrupted.");
        command.Arguments.Add(Name);
        command.AddAll(
        [
            List, Set, Seed, Time, Faults, Plan, Runs, Nodes, Rate, Clients, Recovery, ShrinkTime, Out, JUnit, Json, Against, Data, Port,
            .. AppSwitches.All, Store, Settings, AppSwitches.Sql, AppSwitches.FailOnAkkaGaps, .. ProgramSwitches.OfNodes,
        ]);
        command.SetAction(Run);
        return command;
    }

    private static async Task<int> Run(ParseResult parsed)
    {
        var io = PbmIo.OfProcess();
        var renderer = Renderers.For(io, json: false);
        var (view, root) = (new TestView(renderer, io.OutIsTerminal), Path.GetFullPath(parsed.GetRequiredValue(Out)));
        if (parsed.GetRequiredValue(List))
        {
            view.ShowList(root);
            return ExitCode.Success;
        }

        var (request, junit) = (RequestOf(parsed), parsed.Given(JUnit));
        var shrinkTime = parsed.TimeOrZero(ShrinkTime);
        RunSwitches.RequirePlannable(request.Time);
        if (request.UserCode is not null)
        {
            // A mistyped fault is refused before the user's code is built.
            request.FaultsOn(request.UserCode is AppRequest ? FaultHosts.ApplicationProcesses : FaultHosts.ProgramProcesses);
        }

        var subject = request.UserCode is null ? TestSubjects.Of(request) : null;
        var retries = subject is { ActsOnce: true } && !new Option[] { Time, Runs, Plan }.Any(option => parsed.IsGiven(option));
        await using var tester = request.UserCode switch
        {
            ProgramRequest program => new ProgramTester(program.Options, program.Latency, program.Build, view.Warn),
            AppRequest app => new AppTester(app, AlgorithmIndex.Catalogue, StoreOf(parsed), view.Warn),
            _ => RoleTesterOf(parsed),
        };
        var reports = RunReports.Try(root, parsed.IsGiven(Out), junit, parsed.GetRequiredValue(Json));
        using var signals = new StopSignals();
        var job = new TestSeries(tester, view, root, signals.Token)
        {
            StopsAtFailure = retries,
            InSimulator = subject is null ? null : new SimulatedRepeat(AlgorithmIndex.Known, subject, view.Progress),
        };
        await job.Run(retries ? request with { Time = ShortTime } : request, retries ? ShortRuns : parsed.GetRequiredValue(Runs), shrinkTime).ConfigureAwait(false);
        reports.Write("lab test", job.Reported, job.Trouble, io);
        return job.Exit;
    }

    private static ITester RoleTesterOf(ParseResult parsed) =>
        !parsed.GetRequiredValue(Against) ? new Option[] { Data, Port }.FirstOrDefault(option => parsed.IsGiven(option)) is { } stray
            ? throw new BadInput($"{stray.Name} names a running lab: add --against.")
            : LiveScenarios.NewTester()
        : parsed.IsGiven(Nodes) ? throw new BadInput("--against uses all nodes of the running lab: leave --nodes out.")
        : new RunningLabTester(RunningLab(parsed));

    private static bool HasOwnPostgres(ParseResult parsed) => parsed.GetRequiredValue(Store) == "postgres"
        && string.IsNullOrWhiteSpace(Environment.GetEnvironmentVariable(PostgresStore.Variable));

    private static (string, string?) StoreOf(ParseResult parsed)
    {
        var store = StoreSwitch.Read(HasOwnPostgres(parsed) ? "sqlite" : parsed.GetRequiredValue(Store));
        try
        {
            LabHocon.FromPairs(parsed.GetRequiredValue(Settings));
            if (store.Postgres is { } database)
            {
                PostgresStore.Check(database);
            }
        }
        catch (NodeRefusal e)
        {
            throw new BadInput(e.Message);
        }

        return store.Store == "memory" ? throw new BadInput("An application's nodes cannot share a store in memory: leave --store out.") : store;
    }

    /// <summary>Exit code 1 is for what a test found.</summary>
    private static LabAddress RunningLab(ParseResult parsed)
    {
        try
        {
            return LabAddress.Find(parsed, Data, Port);
        }
        catch (CommandFailed e)
        {
            throw new BadInput(e.Message);
        }
    }

    private static TestRequest RequestOf(ParseResult parsed)
    {
        var nodes = Enumerable.Range(1, parsed.GetValue(Nodes) ?? new TestForm().Nodes).Select(number => new NodeId($"n{number}"));
        var program = ProgramSwitches.Read(
            parsed, [.. nodes],
            [Set, Against, Data, Port, Store, Settings, AppSwitches.Sql, AppSwitches.FailOnAkkaGaps, .. AppSwitches.All]);
        if (program is not null && parsed.GetValue(Name) is { } word)
        {
            throw new BadInput($"lab test takes an algorithm or --bin, not both. If \"{SafeText.Shorten(word, 60)}\" is for the program, put -- before it.");
        }

        var app = AppSwitches.Read(parsed, parsed.GetRequiredValue(Settings), [Set, Against, Data, Port])
            ?.WithPostgres(parsed, HasOwnPostgres(parsed));
        if (app is null && parsed.IsGiven(AppSwitches.Sql))
        {
            throw new BadInput("--sql is for an application: add --app PATH.");
        }

        if (app is null ? parsed.IsGiven(Store) || parsed.IsGiven(Settings) : parsed.GetValue(Name) is not null)
        {
            throw new BadInput(app is null
                ? "--store and --settings are for an application: add --app PATH."
                : "lab test takes an algorithm or --app, not both.");
        }

        var name = program is not null ? program.Options.Name : app is not null ? Path.GetFileNameWithoutExtension(Path.TrimEndingDirectorySeparator(app.Apps[0])) : parsed.GetValue(Name) ?? throw new BadInput($"lab test needs the name of an algorithm. Known: {string.Join(", ", AlgorithmIndex.FormNames)}.");
        var seed = GivenSwitches.SeedOf(parsed.GetRequiredValue(Seed));
        return new TestRequest(name, parsed.GetRequiredValue(Set), seed, parsed.Time(Time))
        {
            UserCode = program is null ? app
                : program with { Options = program.Options with { Concurrency = parsed.GetValue(Clients) ?? program.Options.Concurrency } },
            Faults = parsed.Given(Faults),
            Plan = parsed.Given(Plan) is { } plan ? Path.GetFullPath(plan) : null,
            Against = !parsed.GetRequiredValue(Against) ? []
                : parsed.IsGiven(Port) ? [Against.Name, Port.Name, $"{parsed.GetRequiredValue(Port)}"]
                : [Against.Name, .. parsed.Given(Data) is { } data ? new[] { Data.Name, Path.GetFullPath(data) } : []],
            Nodes = parsed.GetValue(Nodes),
            Rate = parsed.GetValue(Rate),
            Clients = parsed.GetValue(Clients),
            Recovery = parsed.GivenTime(Recovery),
        };
    }
}
