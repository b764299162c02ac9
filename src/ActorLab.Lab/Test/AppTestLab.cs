using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>
/// Tests a user's application. Each run gets a lab of its own, because only that surely empties what the application keeps.
/// </summary>
/// <param name="store">What <c>--store</c> says: its kind, and PostgreSQL's connection string.</param>
internal sealed class AppTestLab((string Kind, string? Postgres) store) : ITestHost
{
    private const int UsersPerNode = 4;

    private static readonly TimeSpan LeastRecovery = TimeSpan.FromSeconds(40);

    private Application? _application;

    public async Task<TestRecord> Test(TestRequest request, string folder, Action<string> progress, CancellationToken stopped)
    {
        var application = _application ??= await Application.Of(request.App!, request.Nodes, progress, stopped).ConfigureAwait(false);
        var (app, workload) = (new AppNodes(application), new AppWorkload(application));
        var ids = NodeId.Range(application.Nodes.Count).ToSet();
        PlanFor(request, ids, LeastRecovery); // what makes no sense is refused before any process starts
        if (workload.Clients.IsEmpty)
        {
            throw new BadInput("No node of the description takes operations: leave WithoutClients out for one of its programs.");
        }

        progress($"starting {Counted.Of(ids.Count, "node")}");
        var options = new UpOptions { Shape = new LabShape(ids.Count, store.Kind), Postgres = store.Postgres, Run = [], Programs = app };
        string? labId = null;
        try
        {
            await using var temporary = await TemporaryLab.Start(
                AlgorithmIndex.Catalogue, options, _ => labId = app.LabId, stopped).ConfigureAwait(false);
            var lab = LabContext.Over(temporary.Parts);
            await using var live = lab.Live;
            return await Test(lab, app, workload, request with { Name = application.Name }, folder, progress, stopped)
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
        LabContext lab, AppNodes app, AppWorkload workload, TestRequest request, string folder,
        Action<string> progress, CancellationToken stopped)
    {
        lab.Supervisor.RestartFailed = true; // as an orchestrator would, after the resolver has ended a node
        var patience = await lab.Nodes.Read<TimeSpan>(lab.Asked(null), "patience", stopped).ConfigureAwait(false);
        var users = request.Clients ?? (UsersPerNode * workload.Clients.Count);
        using var nodes = new AppRunNodes(lab, app);
        var run = new Run(nodes, workload, PlanFor(request, lab.Ids, patience), AppJudges.Of(workload))
        {
            Seed = request.Seed,
            Time = request.Time,
            Pace = new Pace(users, request.Rate ?? (users / workload.Think.TotalSeconds)),

            // The resolver decides, the others wait as long again, and then the shards move.
            RecoversWithin = request.Recovery
                ?? TimeSpan.FromSeconds(Math.Ceiling(Math.Max(LeastRecovery.TotalSeconds, 4 * patience.TotalSeconds))),
        };
        var result = await Runner.Do(run, progress, stopped).ConfigureAwait(false);
        var promise = $"{Residences.Claim} After any faults the cluster becomes whole again, and no node crashes by itself.";
        var record = TestRecord.Of(request, promise, lab.Ids.Count, result) with
        {
            Folder = folder,
            Application = new AppRecord(
                app.Reports.Overrides.ToDictionary(), [.. app.Reports.Warnings, .. Doubts(app, result)],
                [.. app.Reports.Decisions.Select(one => $"{(one.At - result.Began) / 1e6:0.0} s: {one.Sentence}.")]),
        };
        var logs = (await lab.Logs.Read(0, CancellationToken.None).ConfigureAwait(false)).Lines;
        return TestFolder.Keep(record, run.Faults, new TestPage(record, result, logs, null));
    }

    /// <summary>What a verdict of "holds" does not say.</summary>
    private static IEnumerable<string> Doubts(AppNodes app, RunResult result)
    {
        if (app.Reports.FirstError is var (at, sentence) && at - result.Began < (result.Faults.FirstOrDefault()?.From ?? long.MaxValue))
        {
            yield return sentence;
        }

        if (app.Application.Workloads.Count == 0)
        {
            yield return "The operations only asked for membership. Whether the application itself answers takes a description to judge.";
        }
    }

    private static FaultPlan PlanFor(TestRequest request, Set<NodeId> nodes, TimeSpan patience)
    {
        var given = request.Plan is { } path ? SimulateCommand.PlanIn(path) : FaultPlan.None;
        AppFaults.Require(given);
        new FaultPlanCheck(nodes, "the application", null!, () => []) { IsOfApplication = true }.Require(given);
        var faults = request.Faults ?? (request.Plan is null ? ProcessFaults.All : ProcessFaults.None);
        return request.Merge(given, () => AppNemesis.Draw(faults, nodes, request.Seed, request.Time, patience));
    }
}
