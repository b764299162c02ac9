using System.Collections.Concurrent;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Seeded;

namespace ActorLab.Lab;

/// <summary>The seeded hosts of one application on this machine. There is one for each job that is under way.</summary>
internal sealed class SeedPool : IDisposable
{
    public const int MaxSeedsPerJob = 500;

    /// <summary>The first seed that a pool gets runs twice, and then one in this many.</summary>
    private const int TwiceEvery = 40;

    private readonly ConcurrentQueue<SeedWorker> _idle = new();
    private readonly ConcurrentDictionary<string, bool> _remarked = [];
    private readonly DirectoryInfo _scratch = Directory.CreateTempSubdirectory("actorlab-seeded-");
    private readonly string _dotnet;
    private readonly Action<string> _remark;
    private int _seeds, _repeated;
    private volatile bool _isDisposed;

    private SeedPool(Application application, string dotnet, Action<string> remark) =>
        (Application, _dotnet, _remark) = (application, dotnet, remark);

    public Application Application { get; }

    public SeedLogs Logs => new(_scratch.FullName);

    /// <summary>How many seeds ran twice here, to the same hash.</summary>
    public int Repeated => _repeated;

    /// <summary>See <see cref="AppSeeds.Build"/>.</summary>
    public string Build => field ??= AppFingerprint.Of(Application);

    /// <summary>Builds the application, and meanwhile makes the private runtime if there is none.</summary>
    /// <exception cref="BadInput">The application does not build.</exception>
    /// <exception cref="CannotSimulate">There is no runtime to be had.</exception>
    public static async Task<SeedPool> Start(AppRequest request, int? nodes, Action<string> remark, CancellationToken stopped)
    {
        if (request.KeepsJournal)
        {
            throw new BadInput("A simulation reaches no real database: leave --journal out.");
        }

        var dotnet = Task.Run(
            () => PrivateRuntime.Require(RuntimeCache.Usual, folder => remark($"making a private copy of .NET, once, in {folder}")),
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

            return new SeedPool(application, await dotnet.ConfigureAwait(false), remark);
        }
        finally
        {
            await ((Task)dotnet).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // or half a copy would stay
        }
    }

    /// <summary>In a process that may have made other runs.</summary>
    /// <inheritdoc cref="SeedWorker.Do" path="/exception"/>
    public Task<SeedOutcome> Do(SeedJob job, CancellationToken stopped) =>
        Do(_idle.TryDequeue(out var idle) ? idle : Fresh(), job, stopped);

    /// <summary>In a process that has made no other run.</summary>
    /// <inheritdoc cref="SeedWorker.Do" path="/exception"/>
    public Task<SeedOutcome> DoFresh(SeedJob job, CancellationToken stopped) => Do(Fresh(job.WaitsForDebugger), job, stopped);

    /// <summary>Runs seeds in order. One that does not repeat is undecided.</summary>
    /// <param name="seeds">Which.</param>
    /// <param name="goesOn">Told each outcome; false ends the job there.</param>
    /// <param name="stopped">Ends the run that is under way, with its process.</param>
    public async Task<IReadOnlyList<string>> Do(AppSeeds seeds, Func<SeedOutcome, bool> goesOn, CancellationToken stopped)
    {
        var (weather, records) = (AgentJson.Read<Weather>(seeds.Weather), new List<string>());
        for (var (seed, more) = (seeds.First, true); more && records.Count < Math.Min(seeds.Count, MaxSeedsPerJob); seed++)
        {
            var job = new SeedJob(seed, weather) { KeepsSteps = Interlocked.Increment(ref _seeds) % TwiceEvery == 1 };
            var outcome = await Do(job, stopped).ConfigureAwait(false);
            if (job.KeepsSteps && outcome.Record.Verdict == RunVerdict.Holds)
            {
                var again = await Do(job, stopped).ConfigureAwait(false);
                var difference = Repeats.Difference(outcome, again);
                File.Delete(outcome.Steps!);
                File.Delete(again.Steps ?? outcome.Steps!);
                if (difference is null)
                {
                    Logs.Forget(seed);
                }

                Interlocked.Add(ref _repeated, difference is null ? 1 : 0);
                outcome = difference is null ? outcome : new(Repeats.Undecided(outcome.Record, difference).ToJson());
            }

            records.Add(outcome.Json);
            more = goesOn(outcome);
        }

        return records;
    }

    /// <summary>A job from the lab that this machine has joined.</summary>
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

    /// <summary>A process that is the caller's alone.</summary>
    public SeedWorker Fresh(bool isDebugged = false, int processors = 1) =>
        new(_dotnet, new HostSetup(Application, _scratch.FullName), RemarkOnce, isDebugged, processors);

    public void Dispose()
    {
        _isDisposed = true;
        while (_idle.TryDequeue(out var worker))
        {
            worker.Dispose();
        }

        _scratch.Delete(recursive: true);
    }

    private void RemarkOnce(string text)
    {
        if (_remarked.TryAdd(text, true))
        {
            _remark(text);
        }
    }

    private async Task<SeedOutcome> Do(SeedWorker worker, SeedJob job, CancellationToken stopped)
    {
        try
        {
            return await worker.Do(job, stopped).ConfigureAwait(false);
        }
        finally
        {
            Action<SeedWorker> giveBack = worker.IsSpent || _isDisposed ? spent => spent.Dispose() : _idle.Enqueue;
            giveBack(worker);
        }
    }
}
