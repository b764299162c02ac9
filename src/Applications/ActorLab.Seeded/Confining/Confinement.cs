using System.Diagnostics;
using System.Net.Sockets;
using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using static ActorLab.Seeded.LibC;

namespace ActorLab.Seeded;

/// <summary>
/// Keeps a whole process from changing anything real. Hooks see neither native code nor the threads outside a run, such as the
/// finalizer's, so Linux does it: see <see cref="Landlock"/> and <see cref="Warden"/>. Other systems forbid nothing.
/// </summary>
public static unsafe class Confinement
{
    /// <summary>The exit code of a process in which a native thread that ignores signals has opened a socket.</summary>
    public const int KilledForSocket = 128 + BadCall;

    /// <summary>Has the id of a process that has started itself again under Landlock.</summary>
    private const string Restarted = $"{ProcessEnvironment.WorkerPrefix}RESTARTED";
    private const int BadCall = 31;

    private static readonly string[] Sinks = ["/dev/null", "/dev/zero", "/dev/full"];

    public static bool CanForbidWrites => IsSupported && Landlock.IsAvailable;

    public static bool IsSupported => OperatingSystem.IsLinux() && RuntimeInformation.ProcessArchitecture == Architecture.X64;

    /// <summary>Call it first in a process, because it may start that process again.</summary>
    /// <param name="writable">The files and folders that the process may change.</param>
    /// <exception cref="CannotSimulate">Linux refuses.</exception>
    public static void ApplyToProcess(IReadOnlyList<string> writable)
    {
        if (!IsSupported || !DropPrivileges())
        {
            return;
        }

        if (CanForbidWrites && Environment.GetEnvironmentVariable(Restarted) != $"{Environment.ProcessId}")
        {
            ForbidWrites([.. writable, .. Sinks]);
        }

        new Warden([.. writable.Select(path => Resolve(path)).OfType<string>()]) { RefusedChange = ReportChange }.Start();
        AppDomain.CurrentDomain.FirstChanceException += ReportRefusal;

        // In reality the call would have succeeded, so a finalizer that does not expect the refusal must not end the process.
        ExceptionHandling.SetUnhandledExceptionHandler(IsRefusal);
    }

    /// <summary>Makes a native socket end the run, with its line. Call it on the thread from which all others of a run descend.</summary>
    public static void TrapSockets()
    {
        if (!IsSupported)
        {
            return;
        }

        // The layout of struct sigaction: the handler, 16 words of mask, and the flags, here SA_SIGINFO and SA_NODEFER.
        var action = new nint[19];
        action[0] = (nint)(delegate* unmanaged<int, nint, byte*, void>)&OnSocket;
        action[17] = 0x4000_0004;
        _ = sigaction(BadCall, action, 0);

        // The C library asks local services over such sockets, and goes on without them.
        var filter = new CallFilter();
        filter.AddIf(CallFilter.Deny, AddressCalls.Socket, argument: 0, AddressCalls.UnixFamily);
        filter.AddIf(CallFilter.Deny, AddressCalls.Socket, argument: 0, AddressCalls.NetlinkFamily);
        filter.Add(CallFilter.RaiseSignal, AddressCalls.Socket);
        filter.ApplyToThread();
    }

    /// <summary>Linux confines a thread without root only if neither it nor its children can gain rights, as through <c>sudo</c>.</summary>
    public static bool DropPrivileges()
    {
        const int noNewPrivileges = 38;
        return prctl(noNewPrivileges, 1, 0, 0, 0) == 0;
    }

    /// <summary>The exception for the call that has just failed.</summary>
    public static CannotSimulate Failed() =>
        new($"Linux does not let the lab confine the program ({Marshal.GetLastPInvokeErrorMessage()}), so it does not start.");

    /// <summary>
    /// .NET has started threads before <c>Main</c>, and before Linux 7.0, Landlock binds only the calling one. So the process starts again
    /// from that thread. One that a debugger may attach to cannot, because .NET could not make its pipes then.
    /// </summary>
    private static void ForbidWrites(string[] writable)
    {
        if (Environment.GetEnvironmentVariable("DOTNET_EnableDiagnostics") != "0")
        {
            var pipes = Directory.GetFiles(Path.GetTempPath(), $"clr-debug-pipe-{Environment.ProcessId}-*");
            Landlock.Apply([.. writable, .. pipes], allThreads: true);
            return;
        }

        Landlock.Apply(writable, allThreads: false);
        _ = setenv(Restarted, $"{Environment.ProcessId}", 1);
        _ = execv(Environment.ProcessPath!, [.. File.ReadAllText("/proc/self/cmdline").Split('\0')[..^1], null]);
        throw Failed();
    }

    private static bool IsRefusal(Exception thrown) =>
        thrown is UnauthorizedAccessException or SocketException { SocketErrorCode: SocketError.AccessDenied };

    private static void ReportChange(string file)
    {
        var sentence = $"Native code or a finalizer tried to change the mode, owner, dates or attributes of {file}, and was refused.";
        World.Current?.Lack ??= sentence;
        World.Remark?.Invoke(sentence);
    }

    private static void ReportRefusal(object? domain, FirstChanceExceptionEventArgs thrown)
    {
        if (IsRefusal(thrown.Exception) && !HookSwitch.IsOn && Caller.HasUsersCode(new StackTrace()))
        {
            var wanted = thrown.Exception is SocketException ? "open a real socket" : "change a real file";
            World.Remark?.Invoke($"Code outside the simulation, such as a finalizer, tried to {wanted}{Caller.Here()}, and was refused.");
        }
    }

    /// <summary>Runs on the thread that made the call, like any callback from native code.</summary>
    [UnmanagedCallersOnly]
    private static void OnSocket(int signal, nint info, byte* registers)
    {
        const int result = 144;
        *(long*)(registers + result) = -CallFilter.AccessDenied;
        _ = World.Current.Escape("opens a native socket");
    }
}
