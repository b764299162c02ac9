using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>One storm on the simulated nodes of an application, run and judged by the same runner as on processes.</summary>
internal static class ClusterRun
{
    /// <param name="run">Its world.</param>
    /// <param name="storm">The faults and operations.</param>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    public static TestRecord Do(SimulatedRun run, Storm storm, TimeSpan patience)
    {
        SimulatedCluster? cluster = null;
        DeployedNodes? deployed = null;
        RunResult? result = null;
        long? began = null;
        string? views = null;
        var trouble = run.Hosts.Run(async () =>
        {
            cluster = new SimulatedCluster(run.Hosts, run.Recording);
            var nodes = new SimulatedRunNodes(cluster);
            nodes.Began += () =>
            {
                began = TraceRing.Now;
                run.SetBreakpoint(cluster.Describe, cluster.Look);
            };
            await cluster.Start().ConfigureAwait(false);
            var breakers = cluster.Database is null ? TimeSpan.Zero : cluster.Nodes.Max(node => node.Breakers);
            cluster.HasSpares = storm.Deploys();
            deployed = new DeployedNodes(nodes, patience, run.Job.StormOptions.Recovery ?? AppRuns.RecoveryFor(patience, breakers));
            var plan = AppRuns.Of(deployed, storm, run.Recording.Aims);
            Seq<JudgeOfRun> judges = [.. plan.Judges.Select(Outside)];
            result = await Runner.Do(plan with { Judges = judges }, _ => { }, CancellationToken.None).ConfigureAwait(false);
            run.World.Log.Mix(result.Sentence);
            result = AppRuns.Explained(deployed, result, judges, CancellationToken.None);
            result = result with { CutShort = result.CutShort ?? run.Job.Doubt };
            views = run.Job.Folder is null || result.Failure is null ? null : cluster.Describe();
        });
        Seq<RunFinding> found = trouble is Escaped { Judge: { } by } ? [new(by, Basis.Actors, RunVerdict.Broken, trouble.Message)] : [];
        result = trouble is null ? result! : new RunResult(began ?? long.MaxValue, new History([]), [], 0, null, found)
        {
            CutShort = trouble is CannotSimulate or Escaped or Console.CommandFailed
                ? trouble.Message
                : $"The simulation itself failed: {trouble}",
        };
        if (run.World.IsStuck || began is null)
        {
            return run.Undecided(result.Sentence) with { Folder = null, Verdict = result.Verdict, Failure = result.Failure?.Name };
        }

        cluster!.ReportMissingHosts();
        foreach (var state in cluster.Reports.Judges.States)
        {
            Reached.Add($"members: {state}");
        }

        var record = run.Measured(AppRuns.RecordOf(run.Request, deployed!, result));
        return record.Folder is null ? record : Keep(record, result, storm, run, began.Value, views);
    }

    /// <summary>Runs a judge outside the simulation, because it may use threads and real time limits.</summary>
    private static JudgeOfRun Outside(JudgeOfRun judge) =>
        (history, stopped) => World.Current.WaitOutside(() => judge(history, stopped));

    private static TestRecord Keep(TestRecord record, RunResult result, Storm storm, SimulatedRun run, long began, string? views)
    {
        var recording = run.Recording;
        recording.AddStatements(began, began + (long)storm.Time.TotalMicroseconds);
        var story = new RecordedStory(recording.Events, result, began, storm.Time) { Views = views };
        if (run.World.Acts is { } acts)
        {
            story.Follow(acts, run.StormBegan);
        }

        var noReturn = run.Job.NoReturn;
        var rows = run.Rows = story.Rows(recording.Logs, noReturn?.At);
        string?[] lines =
        [
            .. rows.Select(row => row.ToLine()),
            result.Failure is { } failure ? $"  verdict  {failure.Sentence}" : null,
            noReturn is null ? null : $"    order  {noReturn.Sentence}",
        ];
        record = record with { Simulation = record.Simulation! with { Story = [.. lines.OfType<string>()] } };
        var picture = story.PictureOf($"{record.Name}, seed {record.Seed}", rows);
        return TestFolder.Keep(record, storm.Plan, new TestPage(record, result, recording.Logs, picture.Events.IsEmpty ? null : picture)
        {
            Opening = StoryReport.Of(rows, noReturn),
        });
    }
}
