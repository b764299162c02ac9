using ActorLab.Applications;
using ActorLab.BrowserCluster;
using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary>A project with its newest build that has worked, and the run of that build.</summary>
/// <param name="project">What is built.</param>
/// <param name="job">Each build's run is this one.</param>
/// <param name="replaced">The branches of all runs that were replaced or left. It only grows, so a place in it names a branch.</param>
/// <param name="gate">Held by whoever uses a run.</param>
/// <param name="progress">Told how far a start or a long move is.</param>
/// <param name="progressOfBuild">Told what the build and the workers remark, at any time.</param>
/// <param name="stopped">Ends any wait.</param>
internal sealed class OpenProject(
    PlayedProject project, StormJob job, List<BranchSteps> replaced, Lock gate, Action<string> progress, Action<string> progressOfBuild,
    CancellationToken stopped) : IDisposable
{
    private PlayWorker? _worker;
    private bool _needsNewLauncher;

    public PlayedProject Project => project;

    /// <summary>Null until a build has worked.</summary>
    public WorkerLauncher? Launcher { get; private set; }

    /// <inheritdoc cref="Launcher"/>
    public ProjectRun? Run { get; private set; }

    /// <summary>The run of the build before, whose commands this one has repeated; null for none.</summary>
    public ProjectRun? Earlier { get; private set; }

    /// <summary>Where this build's run was after those commands.</summary>
    public ClusterMoment? Repeated { get; private set; }

    /// <summary>What runs the description that "Keep as a test" has written; null until then.</summary>
    public AppRequest? Kept { get; set; }

    /// <summary>Why one of those commands was left out or has had less effect; null if none.</summary>
    public string? LeftOut { get; private set; }

    /// <summary>Whether the next build repeats no commands.</summary>
    public bool StartsAfresh { get; set; }

    /// <summary>When the last build began.</summary>
    public DateTime BuiltAt { get; private set; }

    /// <summary>Gives it the lab's servers for the addresses that it has tried in vain, from the next build on.</summary>
    public void AddServers() => _needsNewLauncher |= Run is not null && project.TryAddServers(Run.Latest.Standing.Missing);

    /// <summary>Builds and starts it, with remedies if it does not start. Then it takes the steps of the run before.</summary>
    /// <exception cref="BadInput">It does not build, so the run before stays.</exception>
    public async Task Build(string? compiler)
    {
        BuiltAt = DateTime.UtcNow;
        var before = StartsAfresh ? null : Run?.Serving is null ? Earlier : Run;
        StartsAfresh = false;
        do
        {
            await project.Build(compiler, progress, stopped).ConfigureAwait(false);
            var launcher = await UpdatedLauncher().ConfigureAwait(false);
            lock (gate)
            {
                _needsNewLauncher = !TryStart(launcher);
                if (!_needsNewLauncher)
                {
                    Continue(before);
                }
            }
        }
        while (_needsNewLauncher);
    }

    /// <summary>The branches of earlier runs that this run lacks, the newest first.</summary>
    public EarlierBranch[] EarlierBranches()
    {
        var present = Branches();
        return
        [
            .. from entry in replaced.Index().Reverse()
               where !present.Concat(replaced.Skip(entry.Index + 1)).Any(entry.Item.IsPartOf)
               let lines = entry.Item.Commands.Select(command => $"{ClusterMoment.NameOf(command.Time)}: {command.Line}")
               select new EarlierBranch(entry.Index, [.. lines]),
        ];
    }

    /// <summary>Takes the steps of an earlier branch again, as a branch of this run.</summary>
    /// <returns>Why a command was left out; null if none was.</returns>
    public string? BringBack(int id) => Run!.Repeat(replaced.ElementAtOrDefault(id) ?? throw new BadInput("There is no such branch."));

    public void Dispose()
    {
        KeepBranches();
        _worker?.Dispose();
        Launcher?.Dispose();
    }

    /// <summary>Other code may send a message another way, or not at all, and so escape the fault that showed a mistake.</summary>
    private static string? MissedMessages(int before, int now) =>
        now < before ? $"This run has held or dropped {Core.Counted.Of(now, "message")}, and the one before {before:N0}." : null;

    private List<BranchSteps> Branches() => Run is null ? [] : [.. Run.Tips.Select(Run.StepsTo)];

    private void KeepBranches() =>
        replaced.AddRange(Branches().FindAll(branch => branch.Commands.Count > 0 && !replaced.Exists(branch.IsPartOf)));

    private async Task<WorkerLauncher> UpdatedLauncher()
    {
        if (Launcher is not null && !_needsNewLauncher)
        {
            using var none = new WorkerPool(Launcher);
            if (await Launcher.TryReload(none, project.Nodes, stopped).ConfigureAwait(false))
            {
                return Launcher;
            }
        }

        return await WorkerLauncher.Prepare(project.Request, project.Nodes, progressOfBuild, stopped).ConfigureAwait(false);
    }

    /// <returns>False if a remedy has changed how it is to be started.</returns>
    private bool TryStart(WorkerLauncher launcher)
    {
        if (launcher != Launcher)
        {
            Dispose();
            Launcher = launcher;
            _worker = new PlayWorker(launcher, stopped);
        }

        progress("starting it");
        KeepBranches();
        Run = new ProjectRun(_worker!, launcher.Application, job, progress);
        Run.AwaitServing();
        var nodes = Run.Latest;
        var hasFailed = Run.Serving is null && Run.Now.ExitCode != 0;
        var isRemedied = job.Storm is null && (hasFailed
            ? project.TryRemedy(nodes.Standing, lacksCluster: Run.Application.HasCluster && !nodes.HasSeenCluster)
            : project.TryAddServers(nodes.Standing.Missing));
        return !isRemedied;
    }

    private void Continue(ProjectRun? before)
    {
        Earlier = before;
        LeftOut = null;
        if (Run!.HasOwnEnd)
        {
            progress("playing its faults and operations");
            Run.PlayToEnd();
        }
        else if (before is not null)
        {
            LeftOut = Run.Repeat(before) ?? MissedMessages(PlayedMessages.CountStruck(before.Now), PlayedMessages.CountStruck(Run.Now));
        }

        Repeated = Run.End;
    }
}
