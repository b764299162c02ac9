using ActorLab.Cluster;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Runs the jobs of a worker process, one after the other.</summary>
internal sealed class JobRunner(WorkerSetup setup)
{
    /// <summary>Only the first seed that does not hold is reported.</summary>
    private const int MaxLeftLogs = 20;

    private readonly WorkerLogs _logs = new(setup.Scratch);
    private readonly Application _application = setup.Application;
    private TimeSpan _patience;
    private int _runs;
    private int _leftLogs;
    private volatile RunRecording? _underWay;

    /// <summary>Saves the logs of the run that is under way, if there is one. Safe for any thread.</summary>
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
        var world = new World(0);
        var recording = new RunRecording(isFull: false);
        _underWay = recording;
        var trouble = world.Run(async () =>
        {
            _ = TraceRing.Now; // so that its clock is the simulation's
            if (_application.Request.Test is not null)
            {
                await TestMethodRun.Start(_application, "", NextFolder(), recording).ConfigureAwait(false);
                return;
            }

            var cluster = new SimulatedCluster(_application, NextFolder(), recording);
            var nodes = new SimulatedRunNodes(cluster);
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
    public SimulationOutcome Do(SimulationJob job)
    {
        var storm = _application.Request.Test is not null ? null
            : job.Storm is null ? job.StormOptions.StormOf(job.Seed, _application, _patience)
            : Storm.Read(job.Storm);
        var run = new SimulatedRun(_application, job, storm?.Time ?? default);
        var world = run.World;
        var folder = NextFolder();
        _underWay = run.Recording;
        var record = storm is null ? TestMethodRun.Do(run, folder) : ClusterRun.Do(run, storm, _patience, folder);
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

        return new SimulationOutcome(record.ToJson())
        {
            Storm = record.Verdict == RunVerdict.Holds && job.Folder is null ? null : storm?.ToJson(),
            Steps = steps,
            HeapBytes = job.Collects ? GC.GetTotalMemory(forceFullCollection: true) : GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes,
            IsLast = world.IsStuck,
        };
    }

    private string NextFolder() => Path.Combine(setup.Scratch, $"{Environment.ProcessId}-{_runs++}");
}
