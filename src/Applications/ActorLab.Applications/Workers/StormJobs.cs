using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Does the jobs of a worker whose subject is a cluster.</summary>
internal sealed class StormJobs(JobRunner runner, Application application) : IJobs
{
    /// <summary>Longer than a page keeps a run.</summary>
    private static readonly TimeSpan OpenEnd = TimeSpan.FromHours(6);

    private TimeSpan _patience = AppFaults.PatienceWithoutCluster;
    private bool? _hasJournal;
    private bool _hasUpgraded;

    /// <summary>Starts the application once, with no operation that writes.</summary>
    public void WarmUp()
    {
        if (application.HasSetUp)
        {
            runner.WarmUp(DatabaseSetUp.Run, isSetUp: true);
        }

        runner.WarmUp((hosts, recording) => StartCluster(hosts, recording, upgrades: false));
    }

    public object Do(Job job) => Do((StormJob)job, pilot: null);

    /// <param name="job">The run.</param>
    /// <param name="pilot">Null unless a person plays it.</param>
    public StormOutcome Do(StormJob job, RunPilot? pilot)
    {
        var isOpenEnded = pilot is not null && job.Storm is null && application.Demands.Scenario.Length == 0;
        var storm = isOpenEnded ? new Storm(job.Seed, OpenEnd, FaultPlan.None, [], [])
            : job.Storm ?? job.Options.StormOf(job.Seed, application with { MayHaveJournal = _hasJournal != false }, _patience);
        using var processor = ProcessorClaim.Take(WorkerStart.ProcessorFolder);
        if (storm.Deploys() && application is { Older: not null, Request.LoadsAfresh: false } && !_hasUpgraded)
        {
            // The second build needs its warm-up too.
            _hasUpgraded = true;
            runner.WarmUp((hosts, recording) => StartCluster(hosts, recording, upgrades: true), mayEscape: true);
        }

        var struck = storm.Nodes is { } count ? application.WithFirstNodes(count) : application;
        var request = new TestRequest(application.Name, new Dictionary<string, string>(), job.Seed, storm.Time);
        var run = runner.Prepare(job, struck, job.Options.Schedules.SchedulingOf(job.Seed), request);
        if (pilot is not null)
        {
            run.World.Acts = new ActLog { Holds = new MessageHolds() };
        }

        return runner.Do(run, new ClusterRun(run, storm, _patience, job.Options.Recovery) { Pilot = pilot, IsOpenEnded = isOpenEnded }.Do);
    }

    private async Task StartCluster(SimulatedHosts hosts, RunRecording recording, bool upgrades)
    {
        var cluster = new SimulatedCluster(hosts, recording);
        var started = new SimulatedRunNodes(cluster);
        _patience = await cluster.Start().ConfigureAwait(false);
        cluster.HasSpares = true;
        await using var nodes = new DeployedNodes(started, _patience, RecoveryTime.For(_patience));
        if (upgrades)
        {
            await nodes.Strike(new FaultAction.Deploy(DeployStep.Upgrade, nodes.Ids[0]), CancellationToken.None).ConfigureAwait(false);
        }

        await nodes.Finish(CancellationToken.None).ConfigureAwait(false);
        await nodes.Begin(CancellationToken.None).ConfigureAwait(false);
        _hasJournal ??= cluster.Nodes.Any(node => (bool?)node.Peek("GET", "has-journal") != false);
    }
}
