using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>Searches an application again whenever it has been saved. Its workers stay, and the last failure is tried first.</summary>
public sealed class WatchedSearch(ClusterRequest request, ISearchView view, CancellationToken stopped) : IDisposable
{
    /// <summary>Other code takes other steps, so the storm of the last failure gets a few schedules.</summary>
    private const int Schedules = 4;

    private readonly SourceWatch _sources = new(request.App, request.Root);
    private CompilerServer? _compiler;
    private WorkerLauncher? _launcher;
    private WorkerPool? _pool;

    /// <summary>The <c>run.json</c> of the last failure and its folder, until a build survives it.</summary>
    private (StormFile File, string Folder)? _lastFailure;

    /// <summary>The runs of the last build.</summary>
    public IReadOnlyList<TestRecord> Records { get; private set; } = [];

    /// <summary>Returns after Ctrl-C.</summary>
    /// <param name="searched">Called after each search, with what has cut it short, if anything has.</param>
    /// <exception cref="BadInput">The first build is refused. A later one only waits for the next save.</exception>
    public async Task Run(Action<string?> searched)
    {
        for (var isFirst = true; !stopped.IsCancellationRequested; isFirst = false)
        {
            var began = DateTime.UtcNow;
            Task? saved = null;
            string? trouble;
            Records = [];
            try
            {
                trouble = await SimulationTrouble.Of(BuildAndSearch, stopped).ConfigureAwait(false);
            }
            catch (BadInput refusal) when (!isFirst)
            {
                trouble = refusal.Message;
            }

            searched(trouble);
            if (!stopped.IsCancellationRequested)
            {
                view.Remark("waiting for a change, or for Ctrl-C");
                await (saved ?? _sources.AwaitChange(began, stopped)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            async Task BuildAndSearch()
            {
                await Build().ConfigureAwait(false);
                saved = _sources.AwaitChange(began, stopped);
                await Search(request with { GoesOn = run => request.GoesOn(run) && !saved.IsCompleted }).ConfigureAwait(false);
            }
        }
    }

    public void Dispose()
    {
        EndWorkers();
        _compiler?.Dispose();
    }

    private void EndWorkers()
    {
        _pool?.Dispose();
        _launcher?.Dispose();
        _pool = null;
        _launcher = null;
    }

    private async Task Build()
    {
        if (_launcher is null || !await _launcher.TryReload(_pool!, request.Nodes, stopped).ConfigureAwait(false))
        {
            EndWorkers();
            _compiler ??= await CompilerServer.Start(Environment.CurrentDirectory, stopped).ConfigureAwait(false);
            var app = request.App with { Compiler = _compiler?.Name };
            _launcher = await WorkerLauncher.Prepare(app, request.Nodes, view.Remark, stopped).ConfigureAwait(false);
            _pool = new WorkerPool(_launcher);
        }

        request.RequireFaultsFor(_launcher.Application);
    }

    private async Task Search(ClusterRequest usual)
    {
        var search = new SeedSearch(_pool!, await RequestOfLastFailure().ConfigureAwait(false) ?? usual, view, stopped);
        try
        {
            await search.Run(spread: null).ConfigureAwait(false);
        }
        finally
        {
            Records = search.Records;
        }

        var kept = Records.FirstOrDefault(record => record is { Verdict: VerdictKind.Violated, Replay: not null });
        _lastFailure = kept is null ? null : (StormFile.Load(kept.Replay!), Path.GetDirectoryName(kept.Replay)!);
    }

    /// <returns>The search of just that run, if it still fails.</returns>
    private async Task<ClusterRequest?> RequestOfLastFailure()
    {
        if (_lastFailure is not var (file, folder))
        {
            return null;
        }

        view.Remark("trying the last failure first");
        var options = request.Options with { FixedStorm = file.Storm, Schedules = new(file.Strategy, file.MaxStall) };
        for (var seed = file.Seed; seed < file.Seed + Schedules; seed++)
        {
            try
            {
                if ((await _pool!.Do(new StormJob(seed, options), stopped).ConfigureAwait(false)).Record.Verdict == VerdictKind.Violated)
                {
                    var command = StormFile.CommandIn(folder);
                    return request with { Options = options, Seed = seed, Runs = 1, ShrinkTime = TimeSpan.Zero, Command = command };
                }
            }
            catch (BadInput)
            {
                break; // the new build lacks a node or an operation of that storm
            }
        }

        return null;
    }
}
