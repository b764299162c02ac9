using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Seeded;

namespace ActorLab.Lab;

/// <summary>Makes runs in a seeded host, one after the other.</summary>
internal sealed class SeededRuns(HostSetup setup)
{
    /// <summary>Only the first seed that does not hold is reported.</summary>
    private const int MaxLeftLogs = 20;

    private readonly SeedLogs _logs = new(setup.Scratch);
    private readonly Application _application = setup.Application;
    private TimeSpan _patience;
    private int _runs;
    private int _leftLogs;
    private volatile RunRecording? _underWay;

    /// <summary>Those of the run that is under way, if one is. Safe for any thread.</summary>
    public void LeaveLogs()
    {
        if (_underWay is { } recording)
        {
            _logs.Leave(null, recording.Logs);
        }
    }

    /// <summary>
    /// Starts the application once, with no operation that writes. Code that runs only once in a process, such as a static
    /// constructor, is mostly done after that, so a seed's run does not depend on which runs came before it.
    /// </summary>
    /// <exception cref="CannotSimulate">It does not start.</exception>
    /// <exception cref="Escaped">Its start leaves the simulation.</exception>
    public void WarmUp()
    {
        var (world, recording) = (new World(0), new RunRecording(isFull: false));
        _underWay = recording;
        var trouble = world.Run(async () =>
        {
            _ = TraceRing.Now; // so that its clock is the simulation's
            if (_application.Request.Test is not null)
            {
                await LocalRun.Start(_application, "", NextFolder(), recording).ConfigureAwait(false);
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
        var storm = _application.Request.Test is not null ? null
            : job.Storm is null ? job.Weather.StormOf(job.Seed, _application, _patience)
            : Storm.Read(job.Storm);
        var run = new SeededRun(_application, job, storm?.Time ?? default);
        var (world, folder) = (run.World, NextFolder());
        _underWay = run.Recording;
        var record = storm is null ? LocalRun.Do(run, folder) : ClusterRun.Do(run, storm, _patience, folder);
        _underWay = null;
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        // A run that holds is undecided all the same if it does not repeat.
        if (job.Folder is not null || (record.Verdict == RunVerdict.Holds ? job.KeepsSteps : _leftLogs++ < MaxLeftLogs))
        {
            _logs.Leave(job.Seed, run.Recording.Logs);
        }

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

    private string NextFolder() => Path.Combine(setup.Scratch, $"{Environment.ProcessId}-{_runs++}");
}
