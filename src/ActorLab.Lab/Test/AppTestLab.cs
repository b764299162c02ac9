using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>
/// Tests a user's application. Each run gets a lab of its own, because only that surely empties what the application keeps.
/// </summary>
/// <param name="store">What <c>--store</c> says: its kind, and PostgreSQL's connection string.</param>
/// <param name="view">Shows what cannot wait for the verdict.</param>
internal sealed class AppTestLab((string Kind, string? Postgres) store, TestView view) : ITestHost
{
    private Application? _application;

    public async Task<TestRecord> Test(TestRequest request, string folder, Action<string> progress, CancellationToken stopped)
    {
        var application = _application ??= await Application.Of(request.App!, request.Nodes, progress, stopped).ConfigureAwait(false);
        var (app, workload) = (new AppNodes(application), new AppWorkload(application));
        app.WentOutside = sentence => view.Tell(sentence);
        var ids = NodeId.Range(application.Nodes.Count).ToSet();
        PlanFor(request, ids, AppRuns.LeastRecovery); // what makes no sense is refused before any process starts
        AppRuns.RequireClients(application);
        AppRuns.Checked(request.Storm?.Plan ?? FaultPlan.None, ids, isSimulated: false);
        request = request with { Name = application.Name, UsesPostgres = store.Postgres is not null };
        progress($"starting {Counted.Of(ids.Count, "node")}");
        var options = new UpOptions { Shape = new LabShape(ids.Count, store.Kind), Postgres = store.Postgres, Run = [], Programs = app };
        string? labId = null;
        try
        {
            await using var temporary = await TemporaryLab.StartOrSalvage(
                AlgorithmIndex.Catalogue, options, _ => labId = app.LabId, parts => KeptLogs.Keep(parts, folder), stopped)
                .ConfigureAwait(false);
            var lab = RunningLab.Over(temporary.Parts);
            await using var live = lab.Live;
            return await Test(lab, app, workload, request, folder, progress, stopped)
                .ConfigureAwait(false);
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

    private static async Task<TestRecord> Test(
        RunningLab lab, AppNodes app, AppWorkload workload, TestRequest request, string folder,
        Action<string> progress, CancellationToken stopped)
    {
        lab.Parts.Supervisor.RestartFailed = true; // as an orchestrator would, after the resolver has ended a node
        var patience = await lab.Parts.Nodes.Read<TimeSpan>(lab.Parts.Survey.Asked(null), "patience", stopped).ConfigureAwait(false);
        using var nodes = new AppRunNodes(lab, app);
        var run = request.Storm is { } storm
            ? AppRuns.Of(nodes, app.Application, app.Reports, storm, request.Recovery, patience, _ => { })
            : AppRuns.Of(nodes, workload, PlanFor(request, lab.Parts.Survey.Ids, patience), request, patience);
        var result = await KeptLogs.UnlessDecided(lab.Parts, folder, () => Runner.Do(run, progress, stopped)).ConfigureAwait(false);
        if (app.Reports.Refusal is { } refusal)
        {
            // The judges would take that node's end for the application's crash.
            await KeptLogs.Keep(lab.Parts, folder).ConfigureAwait(false);
            throw new CommandFailed(refusal);
        }

        var record = AppRuns.RecordOf(request, app.Application, app.Reports, result) with { Folder = folder };
        var logs = (await lab.Parts.Logs.Read(0, CancellationToken.None).ConfigureAwait(false)).Lines;
        return TestFolder.Keep(record, run.Faults, new TestPage(record, result, logs, null));
    }

    private static FaultPlan PlanFor(TestRequest request, Set<NodeId> nodes, TimeSpan patience)
    {
        var given = AppRuns.Checked(request.Plan is { } path ? SimulateCommand.PlanIn(path) : FaultPlan.None, nodes, isSimulated: false);
        var faults = request.Faults ?? (request.Plan is null ? ProcessFaults.All : ProcessFaults.None);
        return request.Merge(given, () => AppNemesis.Draw(faults, nodes, request.Seed, request.Time, patience, Posix.HasSignals));
    }
}
