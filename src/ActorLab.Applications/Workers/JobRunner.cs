using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Runs the jobs of a worker process, one after the other.</summary>
internal sealed class JobRunner(WorkerSetup setup)
{
    /// <summary>Only the first seed that does not hold is reported.</summary>
    private const int MaxLeftLogs = 20;

    /// <summary>.NET frees neither threads that will not end nor loaded programs, so a worker with too many is replaced.</summary>
    private const int MaxAbandonedThreads = 500, MaxLoadedPrograms = 40;

    private readonly WorkerLogs _logs = new(setup.Scratch);
    private readonly Application _application = setup.Application;
    private readonly LockStepServer? _postgres = setup.Postgres is null ? null : new(setup.Postgres);
    private TimeSpan _patience = SimulatedCluster.PatienceWithoutCluster;
    private bool? _hasJournal;
    private bool _hasSpares;
    private int _runs;
    private int _leftLogs;
    private string? _tests;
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
    /// Starts the application once, with no operation that writes, or runs the test once. Code that runs only once in a process, such as a
    /// static constructor, is mostly done after that, so a seed's run does not depend on which runs came before it.
    /// </summary>
    /// <exception cref="CannotSimulate">It does not start.</exception>
    /// <exception cref="Escaped">Its start leaves the simulation.</exception>
    public void WarmUp()
    {
        if (_application.Request.Test is { } test)
        {
            WarmUp(ListTests);
            if (test.Length > 0)
            {
                WarmUp((hosts, recording) => TestMethodRun.Start(hosts, test, recording), mayEscape: true);
            }

            return;
        }

        if (_application.HasSetUp)
        {
            WarmUp(DatabaseSetUp.Run, isSetUp: true);
        }

        WarmUp((hosts, recording) => StartCluster(hosts, recording, rolls: false));
    }

    /// <exception cref="Console.BadInput">The faults make no sense.</exception>
    public SimulationOutcome Do(SimulationJob job)
    {
        if (job.ListsTests)
        {
            return new SimulationOutcome(_tests!);
        }

        var storm = _application.Request.Test is not null ? null
            : job.Storm is not null ? Storm.Read(job.Storm)
            : job.StormOptions.StormOf(job.Seed, _application with { MayHaveJournal = _hasJournal != false }, _patience);
        using var processor = ProcessorClaim.Take(WorkerStart.ProcessorFolder);
        if (storm?.Deploys() == true && !_hasSpares && !job.LoadsAfresh && !_application.Request.LoadsAfresh)
        {
            // This loads each further copy of a program that a storm can need.
            _hasSpares = true;
            WarmUp((hosts, recording) => StartCluster(hosts, recording, rolls: true), mayEscape: true);
        }

        var folder = NextFolder();
        var application = storm?.Nodes is { } count ? _application.WithFirstNodes(count) : _application;
        var run = new SimulatedRun(application, job, storm?.Time ?? default, folder, _postgres);
        var world = run.World;
        world.Acts = application.IsTraced && (job.Folder is not null || job.WaitsForDebugger) ? new ActLog() : null;
        var before = job.KeepsSteps && !run.Hosts.LoadsAfresh ? LoadedProgram.Statics() : null;
        _underWay = run.Recording;
        var (record, test) = storm is null ? TestMethodRun.Do(run) : (ClusterRun.Do(run, storm, _patience), null);
        _underWay = null;
        var after = before is null || world.IsStuck ? null : LoadedProgram.Statics();
        if (after?.StaleSince(before!).ToList() is [_, ..] stale && record.Verdict != RunVerdict.Undecided && job.Test is null)
        {
            record = Repeatability.Undecided(record, Repeatability.Stale(stale));
        }

        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        // A run that holds is undecided all the same if it does not repeat.
        if (job.Folder is not null || (record.Verdict == RunVerdict.Holds ? job.KeepsSteps : _leftLogs++ < MaxLeftLogs))
        {
            _logs.Leave(job.Seed, run.Recording.Logs);
        }

        var keepsSteps = !world.IsStuck && job.Test is null && (job.KeepsSteps || record.Verdict == RunVerdict.Broken);
        var steps = keepsSteps ? $"{NextFolder()}.steps" : null;
        if (steps is not null)
        {
            File.WriteAllLines(steps, world.Log.Lines());
        }

        return new SimulationOutcome(record.ToJson())
        {
            Storm = record.Verdict == RunVerdict.Holds && job.Folder is null ? null : storm?.ToJson(),
            Steps = steps,
            Test = test,
            Rows = run.Rows,
            Answers = run.Answers,
            HeapBytes = job.Collects ? GC.GetTotalMemory(forceFullCollection: true) : GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes,
            HadRestart = run.Recording.Events.Any(one => one.Kind == TraceKind.Restart),
            ChangedFields = [.. after?.ChangedSince(before!) ?? []],
            IsLast = world.IsStuck || World.AbandonedThreads > MaxAbandonedThreads || LoadedProgram.Count > MaxLoadedPrograms,
        };
    }

    private async Task ListTests(SimulatedHosts hosts, RunRecording recording)
    {
        var thrown = await TestMethodRun.Start(hosts, "", recording, tests => _tests = tests).ConfigureAwait(false);
        if (_application.Request.IsTestProject && _tests is null)
        {
            throw new CannotSimulate($"The tests of {_application.Name} cannot be listed: {thrown?.GetBaseException().Message}");
        }
    }

    private async Task StartCluster(SimulatedHosts hosts, RunRecording recording, bool rolls)
    {
        var cluster = new SimulatedCluster(hosts, recording);
        var started = new SimulatedRunNodes(cluster);
        _patience = await cluster.Start().ConfigureAwait(false);
        cluster.HasSpares = true;
        await using var nodes = new DeployedNodes(started, _patience, AppRuns.RecoveryFor(_patience));
        if (rolls)
        {
            var step = _application.Older is null ? DeployStep.Roll : DeployStep.Upgrade;
            await nodes.Strike(new FaultAction.Deploy(step, nodes.Ids[0]), CancellationToken.None).ConfigureAwait(false);
        }

        await nodes.Finish(CancellationToken.None).ConfigureAwait(false);
        await nodes.Begin(CancellationToken.None).ConfigureAwait(false);
        _hasJournal ??= cluster.Nodes.Any(node => (bool?)node.Peek("GET", "has-journal") != false);
    }

    /// <param name="start">What the run does.</param>
    /// <param name="mayEscape">Whether an escape is left to the run of a seed, which reports it.</param>
    /// <param name="isSetUp">Whether later runs start from what it has stored in PostgreSQL.</param>
    private void WarmUp(Func<SimulatedHosts, RunRecording, Task> start, bool mayEscape = false, bool isSetUp = false)
    {
        var hosts = new SimulatedHosts(_application, seed: 0, NextFolder(), _application.Request.LoadsAfresh) { Postgres = _postgres };
        var recording = _underWay = new RunRecording(isFull: false);
        var trouble = hosts.Run(isSetUp: isSetUp, body: () =>
        {
            _ = TraceRing.Now; // so that its clock is the simulation's
            return start(hosts, recording);
        });
        if (trouble is not (null or Escaped { Judge: not null }) && !(mayEscape && trouble is Escaped && !hosts.World.IsStuck))
        {
            throw trouble is CannotSimulate or Escaped or Console.BadInput
                ? trouble
                : new CannotSimulate(trouble is Console.CommandFailed ? trouble.Message : $"The simulation failed at its start: {trouble}");
        }
    }

    private string NextFolder() => Path.Combine(setup.Scratch, $"{Environment.ProcessId}-{_runs++}");
}
