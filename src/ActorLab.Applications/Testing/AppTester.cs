using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>
/// Tests a user's application. Each run gets a lab of its own, so that no data of an earlier run is left.
/// </summary>
/// <param name="named">The application, as the command line names it.</param>
/// <param name="catalogue">The scenarios of this program. Every lab needs them, although this one runs none.</param>
/// <param name="store">What <c>--store</c> says: its kind, and PostgreSQL's connection string.</param>
/// <param name="warn">Shows what cannot wait for the verdict.</param>
internal sealed class AppTester(AppRequest named, ScenarioCatalogue catalogue, (string Kind, string? Postgres) store, Action<string> warn)
    : ITester
{
    private Application? _application;

    /// <summary>A simulated storm to repeat on processes; null to draw the faults and operations from the seed.</summary>
    public Storm? Storm { get; init; }

    public async Task<TestRecord> Test(TestRequest request, string folder, Action<string> progress, CancellationToken stopped)
    {
        var application = _application
            ??= await Application.OnProcesses(named, request.Nodes, progress, stopped).ConfigureAwait(false);
        var app = new AppNodes(application);
        var workload = new AppWorkload(application);
        app.WentOutside = warn;
        var ids = NodeId.Range(application.Nodes.Count).ToSet();
        PlanFor(request, ids, AppRuns.LeastRecovery); // what makes no sense is refused before any process starts
        AppRuns.RequireClients(application);
        AppFaults.Require(Storm?.Plan ?? FaultPlan.None, ids, FaultHosts.ApplicationProcesses);
        request = request with { Name = application.Name, UsesPostgres = store.Postgres is not null };
        progress($"starting {Counted.Of(ids.Count, "node")}");
        var options = new UpOptions { Shape = new LabShape(ids.Count, store.Kind), Postgres = store.Postgres, Run = [], Programs = app };
        string? labId = null;
        try
        {
            await using var temporary = await TemporaryLab.StartOrSalvage(
                catalogue, options, _ => labId = app.LabId, parts => KeptLogs.Keep(parts, folder), stopped)
                .ConfigureAwait(false);
            return await Test(temporary.Parts, app, workload, request, folder, progress, stopped).ConfigureAwait(false);
        }
        catch (Exception e) when (e is NodeSilent or NodeRefusal)
        {
            throw new CommandFailed(e.Message);
        }
        finally
        {
            if (store.Postgres is { } database && labId is not null)
            {
                PostgresStore.Drop(database, labId);
            }
        }
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private async Task<TestRecord> Test(
        LabParts lab, AppNodes app, AppWorkload workload, TestRequest request, string folder,
        Action<string> progress, CancellationToken stopped)
    {
        lab.Supervisor.RestartFailed = true; // as an orchestrator would, after the resolver has ended a node
        var patience = await lab.Nodes.Read<TimeSpan>(lab.Survey.Asked(null), "patience", stopped).ConfigureAwait(false);
        using var nodes = new AppRunNodes(lab, app);
        var run = Storm is { } storm
            ? AppRuns.Of(nodes, app.Application, app.Reports, storm, request.Recovery, patience, _ => { })
            : AppRuns.Of(nodes, workload, PlanFor(request, nodes.Ids, patience), request, patience);
        var result = await KeptLogs.UnlessDecided(lab, folder, () => Runner.Do(run, progress, stopped)).ConfigureAwait(false);
        if (app.Reports.Refusal is { } refusal)
        {
            // The judges would take that node's end for the application's crash.
            await KeptLogs.Keep(lab, folder).ConfigureAwait(false);
            throw new CommandFailed(refusal);
        }

        var record = AppRuns.RecordOf(request, app.Application, app.Reports, result) with { Folder = folder };
        var logs = (await lab.Logs.Read(0, CancellationToken.None).ConfigureAwait(false)).Lines;
        return TestFolder.Keep(record, run.Faults, new TestPage(record, result, logs, null));
    }

    private static FaultPlan PlanFor(TestRequest request, Set<NodeId> nodes, TimeSpan patience)
    {
        var given = request.ReadPlan();
        AppFaults.Require(given, nodes, FaultHosts.ApplicationProcesses);
        var pace = AppFaults.PaceFor(request.Time, patience).PausingIf(Posix.HasSignals);
        var drawn = FaultPlanner.Draw(request.FaultsOn(FaultHosts.ApplicationProcesses), pace, nodes, request.Seed, request.Time);
        return FaultPlanner.Merge(given, drawn.Schedule, request.Time);
    }
}
