using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Tests a user's application. Each run gets a lab of its own, so that no data of an earlier run is left.
/// </summary>
/// <param name="named">The application, as the command line names it.</param>
/// <param name="catalogue">The scenarios of this program. Every lab needs them, although this one runs none.</param>
/// <param name="store">What <c>--store</c> says: its kind, and PostgreSQL's connection string.</param>
/// <param name="warn">Shows what cannot wait for the verdict.</param>
public sealed class AppTester(AppRequest named, ScenarioCatalogue catalogue, (string Kind, string? Postgres) store, Action<string> warn)
    : ITester
{
    private readonly List<JudgeRow> _judged = [];
    private Application? _application;
    private PostgresTemplate? _template;

    /// <summary>A simulated storm to repeat on processes; null to draw the faults and operations from the seed.</summary>
    public Storm? Storm { get; init; }

    public async Task<TestRecord> Test(TestRequest request, string folder, Action<string> progress, CancellationToken stopped)
    {
        var application = _application
            ??= await Application.OnProcesses(named, request.Nodes, progress, stopped).ConfigureAwait(false);
        var ids = NodeId.Range(application.Nodes.Count).ToSet();
        PlanFor(request, ids, RecoveryTime.Min); // what makes no sense is refused before any process starts
        AppRuns.RequireClients(application);
        AppFaults.Require(Storm?.Plan ?? FaultPlan.None, ids, FaultHosts.ApplicationProcesses, named.UsesPostgres);
        request = request with { Name = application.Name, UsesPostgres = store.Postgres is not null };
        using var own = named.UsesPostgres ? await StartDatabase(application, stopped).ConfigureAwait(false) : null;
        var app = new AppNodes(application) { WentOutside = warn, Database = own };
        progress($"starting {Counted.Of(ids.Count, "node")}");
        var hosts = Deploys(request) ? application.Hosts() : application.Hosts()[..ids.Count];
        var options = new UpOptions
        {
            Shape = new LabShape(ids.Count, store.Kind),
            Postgres = store.Postgres,
            Run = [],
            Programs = app,
            Without = hosts[ids.Count..],
        };
        string? labId = null;
        try
        {
            await using var temporary = await TemporaryLab.StartOrSalvage(
                catalogue, options, _ => labId = app.LabId, parts => LogsOf(parts).Keep(folder), stopped,
                hosts.Select(host => new NodeId(host)))
                .ConfigureAwait(false);
            return await Test(temporary.Parts, app, request, folder, progress, stopped).ConfigureAwait(false);
        }
        catch (Exception e) when (e is NodeSilent or NodeRefusal)
        {
            throw new CommandFailed(own?.Trouble ?? e.Message);
        }
        catch (BadInput e) when (RefusalCauses.FirstOf(app.Refusals()) is not null && app.Reports.Refusal is null)
        {
            throw new CommandFailed(e.Message); // a node has not started, and the input may not be to blame
        }
        finally
        {
            if (store.Postgres is { } database && labId is not null)
            {
                PostgresStore.Drop(database, labId);
            }
        }
    }

    public ValueTask DisposeAsync()
    {
        _template?.Dispose();
        return ValueTask.CompletedTask;
    }

    private static KeptLogs LogsOf(LabParts lab) => new(lab.Supervisor, lab.Folder, lab.Logs);

    private async Task<ProcessDatabase> StartDatabase(Application application, CancellationToken stopped)
    {
        if (_template is null)
        {
            _template = await PostgresTemplate.Create(named.SqlFile, isSimulated: false, stopped).ConfigureAwait(false);
            if (application.HasSetUp)
            {
                using var first = new ProcessDatabase(_template, isSetUp: true);
                await AppBuild.SetUpDatabase(application.Description!, first.AddressFor("set-up"), application.Allowed, stopped)
                    .ConfigureAwait(false);
                first.ShutDown();
            }
        }

        return new ProcessDatabase(_template);
    }

    private async Task<TestRecord> Test(
        LabParts lab, AppNodes app, TestRequest request, string folder,
        Action<string> progress, CancellationToken stopped)
    {
        lab.Supervisor.RestartFailed = true; // as an orchestrator would, after the resolver has ended a node
        var patience = await lab.Nodes.Read<TimeSpan>(lab.Survey.Asked(null), "patience", stopped).ConfigureAwait(false);
        var breakers = TimeSpan.Zero;
        if (app.Database is { } database)
        {
            foreach (var node in lab.Supervisor.Names.Except(lab.Options.Without))
            {
                database.Bridge.Faults.NoteServing(node);
                var pause = await lab.Nodes.Read<TimeSpan>(node, "breakers", stopped).ConfigureAwait(false);
                breakers = pause > breakers ? pause : breakers;
            }
        }

        var minSize = await lab.Nodes.Read<int>(lab.Survey.Asked(null), "min-size", stopped).ConfigureAwait(false);
        using var hosts = new AppRunNodes(lab.Supervisor, lab.Survey, lab.Nodes, lab.Faults, lab.Log, app, lab.Options.Without)
        {
            MinSize = minSize,
        };
        await using var nodes = new DeployedNodes(hosts, patience, request.Recovery ?? RecoveryTime.For(patience, breakers));
        await RegionWait.UntilRegistered(lab.Nodes, nodes.Ids.Select(node => node.Name), progress, warn, stopped).ConfigureAwait(false);
        var run = Storm is { } storm
            ? AppRuns.Of(nodes, storm, isSimulated: false, _ => { })
            : AppRuns.Of(nodes, PlanFor(request, nodes.Ids, patience), request);
        var result = await LogsOf(lab).UnlessDecided(folder, () => Runner.Do(run, progress, stopped)).ConfigureAwait(false);
        if ((app.Reports.Refusal ?? app.Database?.Trouble) is { } refusal)
        {
            // The judges would take the end of that node, or of the database, for the application's mistake.
            await LogsOf(lab).Keep(folder).ConfigureAwait(false);
            throw new CommandFailed(refusal);
        }

        result = AppRuns.Explained(nodes, RefusalDoubts.Apply(result, app.Refusals()));
        _judged.AddRange(TestRecord.Of(request, "", 0, result).Judges);
        result = result with { CutShort = result.CutShort ?? UnreachedClaims.In(_judged) };
        var record = AppRuns.RecordOf(request, nodes, result) with { Folder = folder };
        var logs = (await lab.Logs.Read(0, CancellationToken.None).ConfigureAwait(false)).Lines;
        return TestFolder.Keep(record, run.Faults, new TestPage(record, result, logs, null)
        {
            Opening = result.Failure is null ? ReportPart.Empty : StoryReport.Of(StoryOf(result, app.Reports, run.Time), null),
        });
    }

    /// <summary>An agent on a real process sees no messages, only where entities and singletons live.</summary>
    private static List<StoryRow> StoryOf(RunResult result, AgentReports reports, TimeSpan time)
    {
        RunEvent Told(long at, string clause) => new(at, "", TraceKind.Fault, clause) { IsInStory = true };
        List<RunEvent> events =
        [
            .. result.Faults.Select(one => Told(result.Began + one.From, $"{one.Fault}, until {one.To / 1e6:0.0} s: {one.Effect}")),
            .. reports.Decisions.Select(decision => Told(decision.At, decision.Sentence)),
            .. reports.Lives.Select(life => RunEvent.OfLife(life.Node, life.Told)),
        ];
        return new RecordedStory(events, result, result.Began, time).Rows([], null);
    }

    /// <summary>Whether the lab needs spare nodes.</summary>
    private bool Deploys(TestRequest request) => Storm?.Deploys() == true
        || request.ReadPlan().Schedule.Any(fault => fault.Action is FaultAction.Deploy)
        || request.FaultsOn(FaultHosts.ApplicationProcesses).Named.Any(one => one.Fault.IsDeployment);

    private FaultPlan PlanFor(TestRequest request, Set<NodeId> nodes, TimeSpan patience)
    {
        var given = request.ReadPlan();
        AppFaults.Require(given, nodes, FaultHosts.ApplicationProcesses, named.UsesPostgres);
        var pace = AppFaults.PaceFor(request.Time, patience) with { HasDatabase = named.UsesPostgres };
        AppFaults.RequireOlder(given, _application!);
        var faults = request.FaultsOn(FaultHosts.ApplicationProcesses);
        faults = _application!.Demands.Scenario.Length > 0 ? faults with { NamedBeforeAll = null } : faults;
        var drawn = FaultPlanner.Draw(faults, pace, nodes, request.Seed, request.Time);
        return FaultPlanner.Merge(given, drawn.Schedule, request.Time);
    }
}
