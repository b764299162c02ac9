using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>
/// Keeps native code inside the simulation too, since no hook sees it. Linux forbids the calling thread, and all that descend from it,
/// to open a socket (seccomp) or to write outside some folders (Landlock). Other systems, and kernels without these, forbid nothing.
/// </summary>
internal static unsafe partial class Confinement
{
    /// <summary>The exit code of a process in which a native thread that ignores signals has opened a socket.</summary>
    public const int KilledForSocket = 128 + BadCall;

    private const int BadCall = 31;
    private const int NoNewPrivileges = 38;
    private const int SetSeccomp = 22;
    private const int CreateRules = 444;
    private const int AccessDenied = 13;

    /// <summary>The third version of Landlock, of Linux 6.2, is the first that covers every way to change a file.</summary>
    public static bool CanForbidWrites => IsSupported && syscall(CreateRules, 0, 0, 1, 0) >= 3;

    private static bool IsSupported => OperatingSystem.IsLinux() && RuntimeInformation.ProcessArchitecture == Architecture.X64;

    /// <param name="writable">Files and folders that exist.</param>
    public static void Apply(IEnumerable<string> writable)
    {
        if (IsSupported && prctl(NoNewPrivileges, 1, 0, 0, 0) == 0)
        {
            ForbidSockets();
            ForbidWrites(writable.Append("/dev"));
        }
    }

    private static void ForbidSockets()
    {
        // The layout of struct sigaction: the handler, 16 words of mask, and the flags, here SA_SIGINFO and SA_NODEFER.
        var action = new nint[19];
        action[0] = (nint)(delegate* unmanaged<int, nint, byte*, void>)&OnSocket;
        action[17] = 0x4000_0004;
        _ = sigaction(BadCall, action, 0);

        // The C library asks local services over Unix sockets, and goes on without them.
        const ushort load = 0x20, ifEqual = 0x15, answer = 0x06;
        const uint socketCall = 41, unix = 1, netlink = 16;
        ReadOnlySpan<Instruction> filter =
        [
            new(load, 0, 0, 0),
            new(ifEqual, 0, 5, socketCall),
            new(load, 0, 0, 16),
            new(ifEqual, 2, 0, unix),
            new(ifEqual, 1, 0, netlink),
            new(answer, 0, 0, 0x0003_0000), // raise the signal
            new(answer, 0, 0, 0x0005_0000 | AccessDenied),
            new(answer, 0, 0, 0x7FFF_0000), // allow
        ];
        fixed (Instruction* first = filter)
        {
            var program = stackalloc nint[] { filter.Length, (nint)first };
            _ = prctl(SetSeccomp, 2, (nint)program, 0, 0);
        }
    }

    private static void ForbidWrites(IEnumerable<string> writable)
    {
        const int addRule = 445, restrict = 446, onlyPath = 0x20_0000;

        // Writing to a file and truncating it; then making, removing and moving entries of a folder.
        const long ofFiles = 0x4002;
        var ofFolders = ofFiles | 0x3FF0;
        var rules = CanForbidWrites ? (int)syscall(CreateRules, (nint)(&ofFolders), sizeof(long), 0, 0) : -1;
        if (rules < 0)
        {
            return;
        }

        var rule = stackalloc long[2];
        foreach (var path in writable)
        {
            rule[0] = Directory.Exists(path) ? ofFolders : ofFiles;
            rule[1] = open(path, onlyPath);
            _ = syscall(addRule, rules, 1, (nint)rule, 0);
            _ = close((int)rule[1]);
        }

        _ = syscall(restrict, rules, 0, 0, 0);
        _ = close(rules);
    }

    /// <summary>Runs on the thread that made the call, like any callback from native code.</summary>
    [UnmanagedCallersOnly]
    private static void OnSocket(int signal, nint info, byte* registers)
    {
        const int result = 144;
        *(long*)(registers + result) = -AccessDenied;
        _ = World.Current.Escape("opens a native socket", Escaped.StandIn);
    }

    [LibraryImport("libc")]
    private static partial int prctl(int option, nint second, nint third, nint fourth, nint fifth);

    [LibraryImport("libc")]
    private static partial int sigaction(int signal, nint[] action, nint old);

    [LibraryImport("libc")]
    private static partial nint syscall(nint number, nint first, nint second, nint third, nint fourth);

    [LibraryImport("libc", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int open(string path, int flags);

    [LibraryImport("libc")]
    private static partial int close(int descriptor);

    /// <summary>One instruction of a seccomp filter. A jump skips so many others.</summary>
    private readonly record struct Instruction(ushort Code, byte IfTrue, byte IfFalse, uint Value);
}
