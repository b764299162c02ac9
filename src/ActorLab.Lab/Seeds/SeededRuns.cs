using System.Diagnostics;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Lab;

/// <summary>Makes runs in a seeded host, one after the other.</summary>
internal sealed class SeededRuns(HostSetup setup)
{
    private readonly Application _application = setup.Application;
    private TimeSpan _patience;
    private int _runs;

    /// <summary>
    /// Starts the application once, with no operation that writes. Code that runs only once in a process, such as a static
    /// constructor, is mostly done after that, so a seed's run does not depend on which runs came before it.
    /// </summary>
    /// <exception cref="CannotSimulate">It does not start.</exception>
    /// <exception cref="Escaped">Its start leaves the simulation.</exception>
    public void WarmUp()
    {
        var (world, recording) = (new World(0), new RunRecording(isFull: false));
        var trouble = world.Run(async () =>
        {
            _ = TraceRing.Now; // so that its clock is the simulation's
            if (_application.Request.Test is not null)
            {
                await LocalRun.Start(_application, "", recording).ConfigureAwait(false);
                return;
            }

            var cluster = new SeededCluster(_application, NextFolder(), recording);
            var nodes = new SeededRunNodes(cluster);
            _patience = await cluster.Start().ConfigureAwait(false);
            await nodes.Begin(CancellationToken.None).ConfigureAwait(false);
        });
        if (trouble is not null)
        {
            throw trouble is CannotSimulate or Escaped or Console.BadInput
                ? trouble
                : new CannotSimulate($"The simulation failed at its start: {trouble}");
        }
    }

    /// <exception cref="Console.BadInput">The faults make no sense.</exception>
    public SeedOutcome Do(SeedJob job)
    {
        var cpu = Environment.CpuUsage.TotalTime;
        var storm = _application.Request.Test is not null ? null
            : job.Storm is null ? job.Weather.StormOf(job.Seed, _application, _patience)
            : Storm.Read(job.Storm);
        var request = new TestRequest(_application.Name, new Dictionary<string, string>(), job.Seed, storm?.Time ?? default)
        {
            OtherCommand = job.Command,
        };
        var (world, recording) = (new World(job.Seed), new RunRecording(isFull: job.Folder is not null));
        TestRecord Measured(TestRecord record) => record with
        {
            Began = DateTimeOffset.Now,
            Folder = job.Folder,
            TraceHash = $"{world.Log.Hash:x16}",
            Simulation = new(
                world.Log.Count, Math.Round(world.Now.TotalSeconds, 3), Math.Round((Environment.CpuUsage.TotalTime - cpu).TotalSeconds, 4)),
        };
        var record = storm is null
            ? LocalRun.Do(world, _application, job, request, recording, Measured)
            : Do(world, storm, job, request, recording, Measured);
        var steps = !world.IsStuck && (job.KeepsSteps || record.Verdict == RunVerdict.Broken) ? $"{NextFolder()}.steps" : null;
        if (steps is not null)
        {
            File.WriteAllLines(steps, world.Log.Lines());
        }

        return new SeedOutcome(record.ToJson())
        {
            Storm = record.Verdict == RunVerdict.Holds && job.Folder is null ? null : storm?.ToJson(),
            Steps = steps,
            HeapBytes = job.Collects ? GC.GetTotalMemory(forceFullCollection: true) : GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes,
            IsLast = world.IsStuck,
        };
    }

    /// <summary>The record of a run that has no verdict of the judges.</summary>
    public static TestRecord Unfinished(TestRequest request, string why) =>
        TestRecord.NotMade(request.Name, request.Seed, request.Command(), why);

    /// <summary>Breaks into the debugger at the job's time, or without one, ends the run there.</summary>
    public static void StopInTime(World world, SeedJob job, Func<string> state)
    {
        world.Breakpoint = job.Until is not { } until ? null : (world.Now + until, Reached);

        void Reached()
        {
            if (job.WaitsForDebugger)
            {
                Debugger.Break();
            }
            else
            {
                world.End(new CannotSimulate(
                    $"Stopped at {job.Until!.Value.TotalSeconds:0.###} s, after step {world.Log.Count:N0}. {state()}".TrimEnd()));
            }
        }
    }

    private TestRecord Do(
        World world, Storm storm, SeedJob job, TestRequest request, RunRecording recording, Func<TestRecord, TestRecord> measured)
    {
        var (folder, cluster, result, began) = (NextFolder(), default(SeededCluster), default(RunResult), long.MaxValue);
        var trouble = world.Run(async () =>
        {
            cluster = new SeededCluster(_application, folder, recording);
            var nodes = new SeededRunNodes(cluster);
            nodes.Began += () =>
            {
                began = TraceRing.Now;
                StopInTime(world, job, cluster.Describe);
            };
            await cluster.Start().ConfigureAwait(false);
            var run = AppRuns.Of(nodes, _application, cluster.Reports, storm, job.Weather.Recovery, _patience, recording.Aims);

            // A judge may use threads and limits in real time.
            static JudgeOfRun Outside(JudgeOfRun judge) => (history, stopped) => Hooks.Outside(() => judge(history, stopped));
            Seq<JudgeOfRun> judges = [.. run.Judges.Select(Outside)];
            result = await Runner.Do(run with { Judges = judges }, _ => { }, CancellationToken.None).ConfigureAwait(false);
            world.Log.Mix(result.Sentence);
        });
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        result = trouble is null ? result! : new RunResult(began, new History([]), [], 0, null, [])
        {
            CutShort = trouble is CannotSimulate or Escaped ? trouble.Message : $"The simulation itself failed: {trouble}",
        };
        if (world.IsStuck || began == long.MaxValue)
        {
            return measured(Unfinished(request, result.Sentence)) with { Folder = null };
        }

        var record = measured(AppRuns.RecordOf(request, _application, cluster!.Reports, result));
        if (job.Folder is null)
        {
            return record;
        }

        var telling = new RunTelling(recording, began);
        record = record with { Simulation = record.Simulation! with { Story = [.. telling.Story(result, storm.Time)] } };
        var picture = telling.PictureOf(
            $"{record.Name}, seed {record.Seed}", result.Failure?.At, (long)storm.Time.TotalMicroseconds,
            node => new Address(new NodeId(node), "app"), result.History.Operations);
        return TestFolder.Keep(record, storm.Plan, new TestPage(record, result, recording.Logs, picture.Events.IsEmpty ? null : picture));
    }

    private string NextFolder() => Path.Combine(setup.Scratch, $"{Environment.ProcessId}-{_runs++}");
}
