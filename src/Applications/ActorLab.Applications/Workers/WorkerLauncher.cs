using System.Collections.Concurrent;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Starts the worker processes of one application on this machine, and owns the files that they share.</summary>
public sealed class WorkerLauncher : IWorkerSource, IDisposable
{
    private readonly ConcurrentDictionary<string, bool> _remarked = [];
    private readonly ScratchFolder _scratch = new();
    private readonly NamedPaths _named;
    private readonly ProgramCopies _copies;
    private readonly string _dotnet;
    private readonly Action<string> _remark;
    private readonly string _packages;
    private string? _build;

    private WorkerLauncher(Application application, string dotnet, Action<string> remark)
    {
        Application = application;
        _dotnet = dotnet;
        _remark = remark;
        _packages = AppFingerprint.OfPackages(application);
        _named = new NamedPaths(application.Request, _scratch.Path);
        _copies = new ProgramCopies(_scratch.Path, Precompiler.Usual(), RemarkOnce);
    }

    public Application Application { get; private set; }

    public WorkerLogs Logs => new(_scratch.Path);

    public string Build => _build ??= AppFingerprint.Of(Application);

    private PostgresTemplate? Postgres { get; init; }

    /// <summary>Builds the application, and meanwhile makes the private runtime if there is none.</summary>
    /// <exception cref="BadInput">The application does not build.</exception>
    /// <exception cref="CannotSimulate">The private runtime cannot be made.</exception>
    public static async Task<WorkerLauncher> Prepare(AppRequest request, int? nodes, Action<string> remark, CancellationToken stopped)
    {
        if (request.KeepsJournal)
        {
            throw new BadInput("A simulation reaches no real database: leave --journal out.");
        }

        if (OperatingSystem.IsWindows())
        {
            // Not a remark, which a terminal overwrites with the next one.
            System.Console.Error.WriteLine("Warning: on Windows, native code and finalizers in a simulation can change your real files.");
        }

        var dotnet = Task.Run(() => Precompiler.RequireRuntime(remark, stopped), CancellationToken.None);
        try
        {
            var application = await Application.Of(request, nodes, remark, stopped).ConfigureAwait(false);
            AppRuns.RequireClients(application);
            RequirePreempted(application);
            if (application.Nodes.Max(program => RuntimeSettings.Of(program.Path).Major) is var major && major > Environment.Version.Major)
            {
                throw new CannotSimulate($"{application.Name} is built for .NET {major}, and the simulation runs on the lab's "
                    + $".NET {Environment.Version.Major}: build it for that one, or use lab test --app.");
            }

            if (application.RedisUse != RedisUse.None)
            {
                var redis = await RedisProgram.Require(request.Apps[0], remark, stopped).ConfigureAwait(false);
                application = application with { Redis = redis };
            }

            var runtime = await dotnet.ConfigureAwait(false);
            var postgres = request.UsesPostgres
                ? await PostgresTemplate.Create(request.SqlFile, isSimulated: true, stopped).ConfigureAwait(false)
                : null;
            var launcher = new WorkerLauncher(application, runtime, remark) { Postgres = postgres };
            launcher.PrepareCopies(stopped);
            return launcher;
        }
        finally
        {
            await ((Task)dotnet).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // or half a copy would stay
        }
    }

    /// <summary>Builds the application again, and has the workers of a pool load its projects.</summary>
    /// <returns>False if these workers cannot run the new build, because more than its projects has changed.</returns>
    /// <inheritdoc cref="Prepare" path="/exception"/>
    public async Task<bool> TryReload(WorkerPool pool, int? nodes, CancellationToken stopped)
    {
        // A database is set up by the build, and an older build has packages of its own.
        if (Postgres is not null || Application.Older is not null)
        {
            return false;
        }

        var application = await Application.Of(Application.Request, nodes, _remark, stopped).ConfigureAwait(false);
        if (AppFingerprint.OfPackages(application) != _packages || application.RedisUse != Application.RedisUse)
        {
            return false;
        }

        AppRuns.RequireClients(application);
        Application = application with { Redis = Application.Redis };
        _build = null;
        _copies.Forget();
        pool.ForEach(worker => ((WorkerProcess)worker).Reload(Application));
        return true;
    }

    public IWorker Start(bool isDebugged = false) => Start(plays: false, isDebugged);

    internal WorkerProcess StartPlayer(bool isDebugged) => Start(plays: true, isDebugged);

    /// <summary>Call it after all workers have been disposed of.</summary>
    public void Dispose()
    {
        _copies.Dispose();
        Postgres?.Dispose();
        _named.WriteBack(_remark);
        _scratch.Dispose();
    }

    private static void RequirePreempted(Application application)
    {
        var programs = application.Nodes.DistinctBy(node => node.Path).Select(node => new ProgramAssemblies(node.Path, null));
        foreach (var name in application.Request.Preempted ?? [])
        {
            if (name.Length == 0 || ProgramAssemblies.IsOfWorker(name) || programs.All(program => program.OwnPathOf(name) is null))
            {
                throw new BadInput(
                    $"{application.Name} has no package \"{name}\": give {AppRequest.Preempt} the name of a dll beside it, without .dll.");
            }
        }
    }

    private WorkerProcess Start(bool plays, bool isDebugged)
    {
        var setup = new WorkerSetup(Application, _scratch.Path, Postgres?.Data) { Plays = plays };
        return new WorkerProcess(_dotnet, setup, _copies, RemarkOnce, isDebugged);
    }

    private void PrepareCopies(CancellationToken stopped)
    {
        try
        {
            _copies.Prepare(Application, stopped);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    private void RemarkOnce(string text)
    {
        if (_remarked.TryAdd(text, true))
        {
            _remark(text);
        }
    }
}
