using System.Collections.Concurrent;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using System.Runtime.Loader;

namespace ActorLab.Seeded;

/// <summary>Gives each simulated process its own end, signals, assemblies and resources.</summary>
internal static class ProcessHooks
{
    private const string Domain = "System.AppDomain";
    private const string Processes = "System.Diagnostics.Process";
    private const string Signals = "System.Runtime.InteropServices.PosixSignalRegistration";

    /// <summary>For each assembly that was loaded from a copy, the path of its original.</summary>
    public static ConcurrentDictionary<string, string> Originals { get; } = [];

    private static SimulatedProcess Own => World.Current.Process;

    private static int RealId => HookSwitch.Outside(() => Environment.ProcessId);

    [Hook("System.Environment", "Exit(Int32)")]
    public static void Exit(int code)
    {
        Own.ExitInOrder(code);
        World.Current.Halt();
    }

    [Hook("System.Environment", "FailFast(String)")]
    public static void FailFast(string? message) => FailFastFor(message, null);

    [Hook("System.Environment", "FailFast(String,Exception)")]
    public static void FailFastFor(string? message, Exception? cause)
    {
        Own.Exit(SimulatedProcess.Aborted, cause ?? new InvalidOperationException(message));
        World.Current.Halt();
    }

    /// <summary>A failed <c>Debug.Assert</c> or <c>Trace.Assert</c> ends a program. A test's runner makes it an exception.</summary>
    [Hook(DotNetInternals.FailAssertion)]
    public static void FailAssertion(string stack, string? message, string? detail, string source)
    {
        var failure = new DebugAssertException($"{source} {message} {detail}".TrimEnd());
        if (Own.RunsTest)
        {
            throw failure;
        }

        FailFastFor(null, ExceptionDispatchInfo.SetCurrentStackTrace(failure));
    }

    /// <summary>.NET allows one such handler in a real process, and a worker has its own.</summary>
    [Hook("System.Runtime.ExceptionServices.ExceptionHandling", "SetUnhandledExceptionHandler(Func`2)")]
    public static void SetExceptionFilter(Func<Exception, bool> isHandled) => Own.IsHandled = isHandled;

    [Hook("System.Environment", "get_ProcessId()", IsAfter = true)]
    public static int OwnId(int real) => Own.Assemblies is null ? real : Own.Id;

    [Hook(Processes, "get_Id()", Processes, IsAfter = true)]
    public static int IdOf(int real, object process) => real == RealId ? OwnId(real) : real;

    /// <summary>.NET looks the rest up under the real id.</summary>
    [Hook(Processes, "GetCurrentProcess()", Processes)]
    public static Process Current() => HookSwitch.Outside(Process.GetCurrentProcess);

    [Hook(Processes, "GetProcessById(Int32)", Processes, IsBefore = true)]
    public static void Find(ref int id)
    {
        if (id == Own.Id)
        {
            id = RealId;
        }
    }

    [Hook(Processes, "Kill()", Processes)]
    public static void Kill(object process)
    {
        if (((Process)process).Id != Environment.ProcessId)
        {
            throw World.Current.Escape("kills another process");
        }

        Own.Exit(SimulatedProcess.Killed);
        World.Current.Halt();
    }

    /// <summary>
    /// The static constructor of a type that stays shared runs only in the first process that uses it. With its handler, that process would
    /// end differently from the same one in a later run.
    /// </summary>
    [Hook(Domain, "add_ProcessExit(EventHandler)")]
    public static void AddExitHandler(object domain, EventHandler handler)
    {
        if (Own.IsLoadedAfresh || !HookSwitch.Outside(Caller.IsStaticConstructor))
        {
            Own.Exiting += handler;
        }
    }

    [Hook(Domain, "remove_ProcessExit(EventHandler)")]
    public static void RemoveExitHandler(object domain, EventHandler handler) => Own.Exiting -= handler;

    [Hook(Domain, "add_UnhandledException(UnhandledExceptionEventHandler)")]
    public static void AddExceptionHandler(object domain, UnhandledExceptionEventHandler handler) => Own.Unhandled += handler;

    [Hook(Domain, "remove_UnhandledException(UnhandledExceptionEventHandler)")]
    public static void RemoveExceptionHandler(object domain, UnhandledExceptionEventHandler handler) => Own.Unhandled -= handler;

    /// <summary>.NET no longer unloads a domain, and the real event would keep every run alive.</summary>
    [Hook(Domain, "add_DomainUnload(EventHandler)")]
    public static void AddUnloadHandler(object domain, EventHandler handler)
    {
    }

    /// <summary>Nobody presses Ctrl-C in a simulation, and the real event would keep every run alive.</summary>
    [Hook("System.Console", "add_CancelKeyPress(ConsoleCancelEventHandler)", assembly: "System.Console")]
    public static void AddCancelKeyHandler(ConsoleCancelEventHandler handler)
    {
    }

    [Hook("System.Console", "OpenStandardInput()", assembly: "System.Console")]
    public static Stream OpenInput() => new Terminal.SilentInput();

    [Hook("System.Console", "ReadKey()", assembly: "System.Console")]
    public static ConsoleKeyInfo AwaitKey() => AwaitHiddenKey(isHidden: false);

    /// <summary>Nobody types, so it waits forever, as <c>ReadLine</c> does.</summary>
    [Hook("System.Console", "ReadKey(Boolean)", assembly: "System.Console")]
    public static ConsoleKeyInfo AwaitHiddenKey(bool isHidden)
    {
        Console.In.Read();
        return default;
    }

    [Hook("System.Console", "get_KeyAvailable()", assembly: "System.Console")]
    public static bool HasKey() => false;

    [Hook(Signals, "Create(PosixSignal,Action`1)")]
    public static PosixSignalRegistration AddSignalHandler(PosixSignal signal, Action<PosixSignalContext> handler)
    {
        var registration = (PosixSignalRegistration)RuntimeHelpers.GetUninitializedObject(typeof(PosixSignalRegistration));
        if (signal == PosixSignal.SIGTERM)
        {
            Own.TerminationHandlers.Add((registration, handler));
        }

        return registration;
    }

    [Hook(Signals, "Dispose()")]
    public static void RemoveSignalHandler(object registration) =>
        Own.TerminationHandlers.RemoveAll(one => one.Registration == registration);

    [Hook("System.Runtime.InteropServices.SafeHandle", ".ctor(IntPtr,Boolean)", IsBefore = true)]
    public static void CreateHandle(object handle, ref nint invalid, ref bool owns) => Own.HandleCreated?.Invoke((SafeHandle)handle);

    /// <summary>Otherwise .NET would look for the argument of a <c>List&lt;IActorRef&gt;</c> among the lab's assemblies.</summary>
    [Hook("System.Runtime.Loader.AssemblyLoadContext", "get_CurrentContextualReflectionContext()")]
    public static AssemblyLoadContext? ReflectionContext() =>
        HookSwitch.Outside(() => AssemblyLoadContext.CurrentContextualReflectionContext) ?? Own.Assemblies;

    /// <summary>A library that loads its modules into the default context means its program's, not the lab's.</summary>
    [Hook("System.Runtime.Loader.AssemblyLoadContext", "get_Default()")]
    public static AssemblyLoadContext DefaultContext() => Own.Assemblies ?? HookSwitch.Outside(() => AssemblyLoadContext.Default);

    /// <summary>.NET's own code would take the lab's assemblies for those of <see cref="DefaultContext"/>.</summary>
    [Hook("System.Runtime.Loader.AssemblyLoadContext", "GetLoadContext(Assembly)")]
    public static AssemblyLoadContext? ContextOf(Assembly assembly)
    {
        using var outside = new HookSwitch.Off();
        return Own.Assemblies is IUsersAssemblies program ? program.ContextOf(assembly) : AssemblyLoadContext.GetLoadContext(assembly);
    }

    /// <summary>A library that looks for a type in all assemblies must not find another node's, or the lab's.</summary>
    [Hook(Domain, "GetAssemblies()")]
    public static Assembly[] Assemblies(object domain)
    {
        var all = HookSwitch.Outside(((AppDomain)domain).GetAssemblies);
        return Own.Assemblies is IUsersAssemblies context ? Array.FindAll(all, context.Shows) : all;
    }

    /// <summary>A program looks for its files beside its assemblies, so a copy has the location of its original.</summary>
    [Hook(DotNetInternals.AssemblyLocation)]
    public static string Location(object assembly)
    {
        using var outside = new HookSwitch.Off();
        var path = ((Assembly)assembly).Location;
        return Originals.GetValueOrDefault(path, path);
    }

    [Hook(DotNetInternals.ReadResource)]
    public static Stream? Resource(object assembly, string name)
    {
        var own = HookSwitch.Outside(() => ((Assembly)assembly).GetManifestResourceStream(name));
        return own is null ? null : Own.ReadResource?.Invoke((Assembly)assembly, name, own) ?? own;
    }
}
