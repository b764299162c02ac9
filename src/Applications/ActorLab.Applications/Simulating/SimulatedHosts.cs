using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The world of one run, and the files that its hosts keep from one process to the next.</summary>
internal sealed class SimulatedHosts
{
    private readonly Dictionary<string, VirtualDisk> _disks = [];
    private readonly SharedPath[] _shared;
    private int _processes;

    /// <param name="application">What runs.</param>
    /// <param name="seed">Decides the run.</param>
    /// <param name="folder">For the files of this run, in the worker's scratch folder. No other run has its name.</param>
    /// <param name="scheduling">Null for the uniform one.</param>
    public SimulatedHosts(Application application, long seed, string folder, Scheduling? scheduling = null)
    {
        Application = application;
        Folder = folder;
        Directory.CreateDirectory(folder);
        _shared = [new(folder, folder), .. NamedPaths.Of(application.Request, Scratch)];
        World = new World(seed, scheduling)
        {
            Confine = Confinement.TrapSockets,
            RepeatsStackTraces = application.Request.Subject is Subject.Cluster, // a test may assert what a stack trace says
        };
    }

    public Application Application { get; }

    public World World { get; }

    public string Folder { get; }

    /// <summary>Null without <c>--store postgres</c>.</summary>
    public LockStepServer? Postgres { get; init; }

    /// <summary>Whether the disks of new hosts remember what has been synced, which costs a copy of each file.</summary>
    public bool MayLosePower { get; set; }

    private string Scratch => Path.GetDirectoryName(Folder)!;

    /// <summary>Runs the world, with a PostgreSQL if it has one: see <see cref="LockStepServer.Serve"/>.</summary>
    public Exception? Run(Func<Task> body, bool isSetUp = false) =>
        Postgres is null ? World.Run(body) : Postgres.Serve(() => World.Run(body), isSetUp);

    /// <param name="host">Its name.</param>
    /// <param name="variables">A later pair wins.</param>
    /// <param name="title">See <see cref="SimulatedProcess.Title"/>.</param>
    public SimulatedProcess NewProcess(string host, IEnumerable<KeyValuePair<string, string>> variables, string? title = null)
    {
        var folder = Path.Combine(Folder, $"{host}-{_processes++}.disk");
        if (!_disks.ContainsKey(host))
        {
            _disks[host] = new VirtualDisk(folder, _shared) { Unsynced = MayLosePower && UnsyncedFiles.IsSupported ? NewUnsynced() : null };
        }

        var process = new SimulatedProcess(World, host)
        {
            Title = title ?? host,
            Disk = _disks[host],
            IsLoadedAfresh = Application.Request.LoadsAfresh,
        };
        process.Environment.Variables["ASPNETCORE_HTTP_PORTS"] = "8080"; // as in a container, so that other hosts reach it
        foreach (var (name, value) in variables)
        {
            process.Environment.Variables[name] = value;
        }

        SimulatedSqlite.Watch(process);
        return process;
    }

    /// <summary>Gives a process its first two steps: one that prepares the program, and one that runs it.</summary>
    public void Start(AgentChannel channel, Application build, ProgramManifest program, Action<LoadedProgram> run)
    {
        var process = channel.Process;
        var loaded = LoadedProgram.Of(build, program, Scratch);
        World.RenewPool();
        World.Post(process, () =>
        {
            loaded.Prepare(channel);
            World.Post(process, () => run(loaded));
        });
    }

    /// <summary>The host is gone, with its files.</summary>
    public void Remove(string host) => _disks.Remove(host);

    private UnsyncedFiles NewUnsynced()
    {
        var files = new UnsyncedFiles((delay, work) => World.After(delay, World.Driver, work));
        World.Finished += files.Dispose;
        return files;
    }
}
