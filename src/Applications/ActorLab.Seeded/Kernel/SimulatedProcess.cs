using System.Reflection;
using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>Unwinds a thread after its run.</summary>
public sealed class ProcessEnded() : Exception("The simulated process has ended.");

/// <summary>A failed <c>Debug.Assert</c> or <c>Trace.Assert</c>, under the name that <c>dotnet test</c> gives it.</summary>
internal sealed class DebugAssertException(string message) : Exception(message);

/// <summary>A simulated process. Work belongs to the process whose work queued it, and dies or pauses with it.</summary>
public sealed class SimulatedProcess
{
    public const int Aborted = 134;
    public const int Killed = 137;
    public const int Terminated = 143;

    private readonly World _world;
    private readonly List<Action> _releases = [];
    private (long Since, long Offset, long DriftPerSecond) _skew;
    private bool _isExiting;

    /// <param name="world">Its run.</param>
    /// <param name="name">That of its host. A process with the name of an earlier one has the same address.</param>
    public SimulatedProcess(World world, string name)
    {
        _world = world;
        Name = name;
        StartedAt = world.Now;
        Id = world.NextProcessId();
        Statics = new() { HashSalt = Dice.Scramble(world.DiceFor(DiceStream.StringHashes).Next() + (ulong)Id) };
        world.Finished += Release;
    }

    /// <summary>Raised in the middle of a step, with the exit code and any uncaught exception.</summary>
    public event Action<int, Exception?>? Ended;

    /// <summary>The program's handlers of <see cref="AppDomain.ProcessExit"/>.</summary>
    public event EventHandler? Exiting;

    /// <summary>The program's handlers of <see cref="AppDomain.UnhandledException"/>.</summary>
    public event UnhandledExceptionEventHandler? Unhandled;

    public string Name { get; }

    /// <summary>What a sentence for the user calls it.</summary>
    public string Title { get => field ?? Name; init; }

    /// <summary>After the run every process is dead, so nothing is recorded while its threads unwind.</summary>
    public bool IsDead { get => field || _world.IsOver; private set; }

    /// <summary>The work that became ready during a pause; null while it runs.</summary>
    public List<ReadyWork>? Held { get; private set; }

    /// <summary>How many threads of the pool are waiting in its code.</summary>
    public int BlockedInPool { get; set; }

    public ProcessEnvironment Environment { get; } = new();

    public StaticFields Statics { get; }

    /// <summary>For some objects in the static tables of .NET, the one that this process gets in their place.</summary>
    public Dictionary<object, object> StandIns => field ??= new(ReferenceEqualityComparer.Instance);

    /// <summary>What it reads as its process id.</summary>
    public int Id { get; }

    public TimeSpan StartedAt { get; }

    /// <summary>How often it has asked for a garbage collection.</summary>
    public int Collections { get; set; }

    /// <summary>Its mutexes that have a name. No other process runs on its host, so none shares them.</summary>
    public Dictionary<string, SimulatedMutex> NamedMutexes => field ??= [];

    /// <summary>Null if it uses the real files, as the lab's own process does.</summary>
    public VirtualDisk? Disk { get; set; }

    /// <summary>The file watchers that the user's code has started. They never fire.</summary>
    public List<FileSystemWatcher> Watchers { get; } = [];

    /// <summary>The program's handlers of SIGTERM, each with its registration.</summary>
    public List<(object Registration, Action<PosixSignalContext> Handle)> TerminationHandlers { get; } = [];

    /// <summary>Gets each line of its standard output and error.</summary>
    public Action<string>? Print { get; set; }

    /// <summary>What it has printed since the last line break.</summary>
    public System.Text.StringBuilder OpenLine { get; } = new();

    /// <summary>May return another stream for an assembly's resource.</summary>
    public Func<Assembly, string, Stream, Stream?>? ReadResource { get; set; }

    /// <summary>Told of each handle of a native resource that it creates.</summary>
    public Action<SafeHandle>? HandleCreated { get; set; }

    /// <summary>Whether the running thread is known to be in the user's own code.</summary>
    public Func<bool>? IsInUsersCode { get; set; }

    /// <summary>Points the static state of a native library at this process.</summary>
    public Action? BeforeStep { get; set; }

    /// <summary>Where its code finds an assembly by name; null for the lab's own process.</summary>
    public System.Runtime.Loader.AssemblyLoadContext? Assemblies { get; set; }

    /// <summary>Whether its assemblies were loaded for it alone, so that it runs their static constructors.</summary>
    public bool IsLoadedAfresh { get; set; }

    /// <summary>Whether it runs a test, and not a program's <c>Main</c>.</summary>
    public bool RunsTest { get; set; }

    /// <summary>The program's handler that may let it go on after an exception that nothing catches.</summary>
    public Func<Exception, bool>? IsHandled { get; set; }

    /// <summary>State of the lab's agent in this process.</summary>
    public object? LocalState { get; set; }

    /// <summary>Null unless the run is traced.</summary>
    public IProbeListener? ProbeListener { get; set; }

    /// <summary>What its wall clock shows at a virtual time, both in ticks.</summary>
    public long Clock(long now) =>
        now + _skew.Offset + (long)((Int128)(now - _skew.Since) * _skew.DriftPerSecond / TimeSpan.TicksPerSecond);

    public void Skew(TimeSpan offset, TimeSpan driftPerSecond) => _skew = (_world.Now.Ticks, offset.Ticks, driftPerSecond.Ticks);

    public void Pause() => Held ??= [];

    public void Resume()
    {
        var held = Held ?? [];
        Held = null;
        var own = _world.Cause;
        foreach (var ready in held)
        {
            _world.Cause = ready.Cause;
            _world.Post(this, ready.Work);
        }

        _world.Cause = own;
    }

    /// <summary>Adds to what an operating system does for a process that has ended, such as closing a file.</summary>
    public void ReleaseAtEnd(Action release) => _releases.Add(release);

    /// <summary>
    /// Ends it at once. None of its code runs. If the calling thread is one of its own, it must <see cref="World.Halt"/>.
    /// </summary>
    public void Exit(int code, Exception? uncaught = null)
    {
        if (!IsDead)
        {
            IsDead = true;
            Held = null;
            _world.As(_world.Driver, () =>
            {
                Release();
                Ended?.Invoke(code, uncaught);
            });
        }
    }

    /// <summary>Runs a program's <c>Main</c>, waits for its foreground threads, and ends the process with its result.</summary>
    public void RunMain(Func<int> main)
    {
        var code = main();
        _world.JoinForegroundThreads();
        ExitInOrder(code);
    }

    /// <summary>Ends it as <see cref="System.Environment.Exit"/> does, after its handlers. Call it on one of its threads.</summary>
    public void ExitInOrder(int code)
    {
        if (!_isExiting && !IsDead)
        {
            _isExiting = true;
            Exiting?.Invoke(AppDomain.CurrentDomain, EventArgs.Empty);
            Exit(code);
        }
    }

    /// <summary>What SIGTERM does. Call it on one of its threads.</summary>
    public void Terminate()
    {
        var signal = new PosixSignalContext(PosixSignal.SIGTERM);
        foreach (var (_, handle) in Enumerable.Reverse(TerminationHandlers).ToList())
        {
            handle(signal);
        }

        if (!signal.Cancel)
        {
            Exit(Terminated);
        }
    }

    /// <summary>Ends it for an exception that nothing catches.</summary>
    /// <returns>True, for an exception filter.</returns>
    public bool Abort(Exception uncaught)
    {
        try
        {
            if (!IsDead && IsHandled?.Invoke(uncaught) == true)
            {
                return true;
            }

            if (!IsDead)
            {
                Unhandled?.Invoke(AppDomain.CurrentDomain, new UnhandledExceptionEventArgs(uncaught, isTerminating: true));
            }
        }
        catch (Exception)
        {
            // .NET ignores what these handlers throw, too.
        }

        Exit(Aborted, uncaught);
        return true;
    }

    private void Release()
    {
        // Last in, first out, as a program would dispose of them.
        foreach (var release in Enumerable.Reverse(_releases).ToList())
        {
            release();
        }

        _releases.Clear();
    }
}
