using System.Collections.Concurrent;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The worker processes of one application on this machine. There is one for each job that is under way.</summary>
internal sealed class WorkerPool : IDisposable
{
    public const int MaxSeedsPerJob = 500;

    /// <summary>The first seed that a pool gets runs twice, and then one in this many.</summary>
    private const int TwiceEvery = 40;

    /// <summary>If the user's static fields change, this many storms with a restart also run afresh, and then one in forty.</summary>
    private const int FirstAfresh = 3;

    private readonly ConcurrentDictionary<string, bool> _changedFields = [];
    private readonly List<WorkerProcess> _idle = [];
    private readonly ConcurrentDictionary<string, bool> _remarked = [];
    private readonly ScratchFolder _scratch = new();
    private readonly NamedPaths _named;
    private readonly string _dotnet;
    private readonly Action<string> _remark;
    private WorkerProcess? _prepared;
    private int _seeds;
    private int _repeated;
    private int _restarting;
    private volatile bool _isDisposed;

    private WorkerPool(Application application, string dotnet, Action<string> remark)
    {
        (Application, _dotnet, _remark) = (application, dotnet, remark);
        _named = new NamedPaths(application.Request, _scratch.Path);
    }

    public Application Application { get; }

    public WorkerLogs Logs => new(_scratch.Path);

    /// <summary>How many seeds ran twice here, to the same hash.</summary>
    public int Repeated => _repeated;

    /// <summary>How many workers have loaded the application, and have nothing to do.</summary>
    public int Idle => _idle.Count;

    /// <summary>The user's static fields that runs were seen to change.</summary>
    public IEnumerable<string> ChangedFields => _changedFields.Keys.Order(StringComparer.Ordinal);

    /// <summary>See <see cref="AppSeeds.Build"/>.</summary>
    public string Build => field ??= AppFingerprint.Of(Application);

    private PostgresTemplate? Postgres { get; init; }

    private Dictionary<string, string> Images { get; init; } = [];

    /// <summary>Builds the application, and meanwhile makes the private runtime if there is none.</summary>
    /// <exception cref="BadInput">The application does not build.</exception>
    /// <exception cref="CannotSimulate">The private runtime cannot be made.</exception>
    public static async Task<WorkerPool> Start(AppRequest request, int? nodes, Action<string> remark, CancellationToken stopped)
    {
        if (request.KeepsJournal)
        {
            throw new BadInput("A simulation reaches no real database: leave --journal out.");
        }

        var dotnet = Task.Run(
            () => Precompiler.RequireRuntime(folder => remark($"making a private copy of .NET, once, in {folder}"), stopped),
            CancellationToken.None);
        try
        {
            var application = await Application.Of(request, nodes, remark, stopped).ConfigureAwait(false);
            AppRuns.RequireClients(application);
            if (application.Nodes.Max(program => RuntimeSettings.Of(program.Path).Major) is var major && major > Environment.Version.Major)
            {
                throw new CannotSimulate($"{application.Name} is built for .NET {major}, and the simulation runs on the lab's "
                    + $".NET {Environment.Version.Major}: build it for that one, or use lab test --app.");
            }

            var runtime = await dotnet.ConfigureAwait(false);
            var programs = application.Nodes.Concat(application.Older?.Nodes ?? []).Select(program => program.Path);
            var images = Precompiler.Usual is { } precompiler
                ? await precompiler.OfPackages(programs, remark, stopped).ConfigureAwait(false)
                : [];
            var postgres = request.UsesPostgres
                ? await PostgresTemplate.Create(request.SqlFile, isSimulated: true, stopped).ConfigureAwait(false)
                : null;
            return new WorkerPool(application, runtime, remark) { Postgres = postgres, Images = images };
        }
        finally
        {
            await ((Task)dotnet).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // or half a copy would stay
        }
    }

    /// <summary>Runs a job in a worker that may have made other runs.</summary>
    /// <inheritdoc cref="WorkerProcess.Do" path="/exception"/>
    public Task<SimulationOutcome> Do(SimulationJob job, CancellationToken stopped) =>
        Do(TakeWarmest() ?? Fresh(), job, stopped);

    /// <summary>Runs a job in a worker that has made no other run.</summary>
    /// <inheritdoc cref="WorkerProcess.Do" path="/exception"/>
    public Task<SimulationOutcome> DoFresh(SimulationJob job, CancellationToken stopped, bool mayTrace = true)
    {
        var isTraced = mayTrace && Application.Request.Test is null;
        var prepared = isTraced && !job.WaitsForDebugger ? Interlocked.Exchange(ref _prepared, null) : null;
        return Do(prepared ?? Fresh(job.WaitsForDebugger, isTraced), job, stopped);
    }

    /// <summary>Starts the traced worker for a later <see cref="DoFresh"/>, so that it loads the application meanwhile.</summary>
    public void PrepareFresh() => _prepared ??= Fresh(isTraced: true);

    /// <summary>Runs a job in a worker whose stories name lines of code, and which may have made other runs.</summary>
    /// <inheritdoc cref="WorkerProcess.Do" path="/exception"/>
    public Task<SimulationOutcome> DoTraced(SimulationJob job, CancellationToken stopped) =>
        TakeWarmest(onlyTraced: true) is { } worker ? Do(worker, job, stopped) : DoFresh(job, stopped);

    /// <summary>Runs seeds in order. One that does not repeat is undecided.</summary>
    /// <param name="seeds">The range of seeds, and the options of their storms.</param>
    /// <param name="goesOn">Told each outcome; false ends the job there.</param>
    /// <param name="stopped">Ends the run that is under way, with its process.</param>
    public async Task<IReadOnlyList<string>> Do(AppSeeds seeds, Func<SimulationOutcome, bool> goesOn, CancellationToken stopped)
    {
        var stormOptions = AgentJson.Read<StormOptions>(seeds.StormOptions);
        var records = new List<string>();
        for (var (seed, more) = (seeds.First, true); more && records.Count < Math.Min(seeds.Count, MaxSeedsPerJob); seed++)
        {
            var job = new SimulationJob(seed, stormOptions) { KeepsSteps = Interlocked.Increment(ref _seeds) % TwiceEvery == 1 };
            var outcome = await Do(job, stopped).ConfigureAwait(false);
            if (job.KeepsSteps && outcome.Record.Verdict == RunVerdict.Holds)
            {
                var again = await Do(job, stopped).ConfigureAwait(false);
                var difference = Repeatability.Difference(outcome, again);
                File.Delete(outcome.Steps!);
                File.Delete(again.Steps ?? outcome.Steps!);
                if (difference is null)
                {
                    Logs.Forget(seed);
                    Interlocked.Increment(ref _repeated);
                }
                else
                {
                    outcome = new SimulationOutcome(Repeatability.Undecided(outcome.Record, difference).ToJson());
                }
            }

            outcome = await CompareAfresh(job, outcome, stopped).ConfigureAwait(false);
            records.Add(outcome.Json);
            more = goesOn(outcome);
        }

        return records;
    }

    /// <summary>Runs seeds for the lab that this machine has joined.</summary>
    /// <exception cref="CommandFailed">It is for another application, or this one does not run.</exception>
    public async Task<IReadOnlyList<string>> DoForLab(AppSeeds seeds, CancellationToken stopped)
    {
        try
        {
            return seeds.Build == Build
                ? await Do(seeds, _ => true, stopped).ConfigureAwait(false)
                : throw new CommandFailed($"It has another build of {Application.Name}, or other switches: start lab join with the same.");
        }
        catch (Exception e) when (e is CannotSimulate or System.Text.Json.JsonException)
        {
            throw new CommandFailed(e.Message);
        }
    }

    /// <summary>Starts a worker outside the pool. The caller disposes of it.</summary>
    public WorkerProcess Fresh(bool isDebugged = false, bool isTraced = false)
    {
        var older = Application.Older is null ? null : Application.Older with { IsTraced = isTraced };
        var application = Application with { IsTraced = isTraced, Older = older };
        return new(_dotnet, new WorkerSetup(application, _scratch.Path, Postgres?.Data, Images), RemarkOnce, isDebugged);
    }

    public void Dispose()
    {
        _isDisposed = true;
        _prepared?.Dispose();
        while (TakeWarmest() is { } worker)
        {
            worker.Dispose();
        }

        Postgres?.Dispose();
        _named.WriteBack(_remark);
        _scratch.Dispose();
    }

    /// <summary>Two equal runs do not show a static field that carries data over a kill, and so hides its loss.</summary>
    private async Task<SimulationOutcome> CompareAfresh(SimulationJob job, SimulationOutcome outcome, CancellationToken stopped)
    {
        if (_changedFields.IsEmpty || outcome.Record.Verdict != RunVerdict.Holds || !outcome.HadRestart
            || (Interlocked.Increment(ref _restarting) is > FirstAfresh and var count && count % TwiceEvery != 0))
        {
            return outcome;
        }

        var afresh = (await Do(job with { LoadsAfresh = true, KeepsSteps = false }, stopped).ConfigureAwait(false)).Record;
        var cause = Repeatability.Cause(ChangedFields);
        if (afresh.Verdict == RunVerdict.Broken)
        {
            var why = $"It holds, but fails when each process loads the program afresh ({afresh.Sentence}). {cause}";
            return new SimulationOutcome(Repeatability.Undecided(outcome.Record, why).ToJson());
        }

        if (afresh.TraceHash == outcome.Record.TraceHash)
        {
            return outcome;
        }

        var application = outcome.Record.Application!;
        var warning = $"A storm held with other steps when each process loaded the program afresh. {cause}";
        return new((outcome.Record with { Application = application with { Warnings = [warning, .. application.Warnings] } }).ToJson());
    }

    /// <summary>The idle worker that has made the most runs has compiled the most code. Null if none is idle.</summary>
    private WorkerProcess? TakeWarmest(bool onlyTraced = false)
    {
        lock (_idle)
        {
            var warmest = _idle.Where(worker => worker.IsTraced || !onlyTraced).MaxBy(worker => worker.Jobs);
            _idle.RemoveAll(worker => worker == warmest);
            return warmest;
        }
    }

    private void RemarkOnce(string text)
    {
        if (_remarked.TryAdd(text, true))
        {
            _remark(text);
        }
    }

    private async Task<SimulationOutcome> Do(WorkerProcess worker, SimulationJob job, CancellationToken stopped)
    {
        try
        {
            var outcome = await worker.Do(job, stopped).ConfigureAwait(false);
            foreach (var field in outcome.ChangedFields)
            {
                _changedFields[field] = true;
            }

            return outcome;
        }
        finally
        {
            if (worker.IsSpent || _isDisposed)
            {
                worker.Dispose();
            }
            else
            {
                lock (_idle)
                {
                    _idle.Add(worker);
                }
            }
        }
    }
}
