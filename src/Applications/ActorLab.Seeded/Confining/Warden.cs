using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using static ActorLab.Seeded.LibC;

namespace ActorLab.Seeded;

/// <summary>
/// Decides the system calls that <see cref="Landlock"/> does not cover: those that change a file's mode, owner, dates or attributes, open a
/// socket, or signal a process. A seccomp filter cannot read a path, so Linux stops the caller and asks the warden's thread. The lab's
/// PostgreSQL is a child of the worker, and is under the same rules.
/// </summary>
/// <param name="writable">Resolved paths.</param>
internal sealed unsafe class Warden(string[] writable)
{
    public const int Socket = 41, UnixFamily = 1, NetlinkFamily = 16;

    private const int Control = 16, Connect = 42, None = -1, CurrentFolder = -100;

    /// <summary>kill, rt_sigqueueinfo, tkill, tgkill and rt_tgsigqueueinfo. The first argument of each is the receiver.</summary>
    private static readonly int[] Signals = [62, 129, 200, 234, 297];

    /// <summary>shmget, shmat and shmctl, which only PostgreSQL needs.</summary>
    private static readonly int[] SharedMemory = [29, 30, 31];

    private static readonly int[] Forbidden =
    [
        64, 65, 66, 220, 68, 69, 70, 71, 240, 241, // semaphores and message queues
        101, 311, 424, 438, // ptrace, process_vm_writev, pidfd_send_signal, pidfd_getfd
        425, 469, 248, 249, 250, // io_uring, which no filter sees; file_setattr; the keys of the kernel
        159, 164, 227, 305, 170, 171, // the machine's clock and name
        155, 165, 166, 428, 429, 430, 432, 442, 163, 167, 168, 169, 175, 176, 246, 313, 320, // mounts, swap, restarts and modules
    ];

    /// <summary>The requests of ioctl that change the flags of a file.</summary>
    private static readonly int[] FlagRequests = [0x4008_6602, 0x401C_5820];

    private static readonly Dictionary<int, FileCall> FileCalls = new[]
    {
        new FileCall([90, 92, 132, 235, 188, 197], None, Path: 0), // chmod, chown, utime, utimes, setxattr, removexattr
        new FileCall([94, 189, 198], None, Path: 0) { FollowsLink = false },
        new FileCall([91, 93, 190, 199], Descriptor: 0, None),
        new FileCall([261, 268], Descriptor: 0, Path: 1), // futimesat, fchmodat
        new FileCall([463, 466], Descriptor: 0, Path: 1) { Flags = 2 }, // setxattrat, removexattrat
        new FileCall([280, 452], Descriptor: 0, Path: 1) { Flags = 3 }, // utimensat, fchmodat2
        new FileCall([260], Descriptor: 0, Path: 1) { Flags = 4 }, // fchownat
    }.SelectMany(kind => kind.Numbers.Select(number => (number, kind))).ToDictionary();

    /// <summary>Told, on the warden's thread, of a file whose mode, owner, dates or attributes this process tried to change.</summary>
    public required Action<string> RefusedChange { get; init; }

    /// <summary>Puts all threads of this process under the warden. Where Linux cannot ask, it still forbids all but Unix sockets.</summary>
    public void Start()
    {
        var filter = new CallFilter();
        foreach (var call in Signals)
        {
            filter.AddIf(CallFilter.Allow, call, argument: 0, Environment.ProcessId); // the collector stops threads that way
        }

        foreach (var request in FlagRequests)
        {
            filter.AddIf(CallFilter.Deny, Control, argument: 1, request);
        }

        filter.Add(CallFilter.Deny, Forbidden);
        filter.Add(CallFilter.AskListener, [Socket, Connect, .. Signals, .. SharedMemory, .. FileCalls.Keys]);
        if (filter.ApplyWithListener() is >= 0 and var listener)
        {
            new Thread(() => Listen(listener)) { IsBackground = true, Name = "warden" }.Start();
            return;
        }

        var plain = new CallFilter();
        plain.AddIf(CallFilter.Allow, Socket, argument: 0, UnixFamily);
        plain.Add(CallFilter.Deny, [Socket, .. Forbidden]);
        plain.ApplyToProcess();
    }

    private static bool IsOwn(int thread) => Directory.Exists($"/proc/self/task/{thread}");

    /// <summary>A negative number stands for the group of that process. A process that is gone counts as one of ours.</summary>
    private static bool IsOwnOrDescendant(int receiver)
    {
        try
        {
            var process = (int)Math.Abs((long)receiver);
            while (process > 1 && !IsOwn(process))
            {
                process = int.Parse(File.ReadAllText($"/proc/{process}/stat").Split(") ")[^1].Split(' ')[1], CultureInfo.InvariantCulture);
            }

            return process > 1;
        }
        catch (IOException)
        {
            return true;
        }
        catch (UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <returns>Null if the caller's memory cannot be read.</returns>
    private static string? ReadText(int thread, long address, int maxBytes = 4_096)
    {
        var memory = open($"/proc/{thread}/mem", CloseOnExec);
        var buffer = stackalloc byte[maxBytes];
        var length = (int)pread(memory, buffer, maxBytes, address);
        _ = close(memory);
        return length < 0 ? null : Encoding.UTF8.GetString(buffer, length).Split('\0', 2)[0];
    }

    /// <summary>The path by which this thread reaches what the caller means.</summary>
    private static string PathFor(int thread, int descriptor, string path)
    {
        var start = descriptor == CurrentFolder ? $"/proc/{thread}/cwd" : $"/proc/{thread}/fd/{descriptor}";
        return path.Length == 0 ? start : Path.Combine(start, path);
    }

    private void Listen(int listener)
    {
        const int receive = unchecked((int)0xC050_2100), send = unchecked((int)0xC018_2101), goOn = 1;
        while (true)
        {
            // Receiving fails if a signal has interrupted the caller meanwhile. It then asks again.
            var call = default(Call);
            if (syscall(Control, listener, receive, (nint)(&call), 0) == 0)
            {
                var reply = Allows(&call) ? new Reply(call.Id, 0, 0, goOn) : new Reply(call.Id, 0, -CallFilter.AccessDenied, 0);
                _ = syscall(Control, listener, send, (nint)(&reply), 0);
            }
        }
    }

    private bool Allows(Call* call)
    {
        const int stream = 1, typeMask = 0xF, pathOffset = 2;
        var arguments = call->Arguments;
        if (call->Number == Socket)
        {
            return (int)arguments[0] == UnixFamily && (arguments[1] & typeMask) == stream;
        }

        if (Signals.Contains(call->Number))
        {
            return IsOwnOrDescendant((int)arguments[0]);
        }

        if (SharedMemory.Contains(call->Number))
        {
            return !IsOwn(call->Thread);
        }

        if (call->Number == Connect)
        {
            // An abstract address begins with a zero.
            return ReadText(call->Thread, arguments[1] + pathOffset, Math.Clamp((int)arguments[2] - pathOffset, 0, 108)) is [_, ..] path
                && IsWritable(Resolve(PathFor(call->Thread, CurrentFolder, path)));
        }

        return AllowsChange(call->Thread, FileCalls[call->Number], arguments);
    }

    private bool AllowsChange(int thread, FileCall kind, long* arguments)
    {
        const int noFollow = 0x100;
        var path = kind.Path == None || arguments[kind.Path] == 0 ? "" : ReadText(thread, arguments[kind.Path]);
        if (path is null)
        {
            return !IsOwn(thread); // in a container, root cannot look into PostgreSQL, which runs as another user
        }

        var descriptor = kind.Descriptor == None ? CurrentFolder : (int)arguments[kind.Descriptor];
        var followsLink = path.Length == 0 || (kind.FollowsLink && (kind.Flags == None || (arguments[kind.Flags] & noFollow) == 0));
        var file = Resolve(PathFor(thread, descriptor, path), followsLink);
        if (file is null || IsWritable(file))
        {
            return true; // for a missing file, the call fails as it should
        }

        if (IsOwn(thread))
        {
            RefusedChange(file);
        }

        return false;
    }

    private bool IsWritable(string? path) => path is not null && Array.Exists(writable, root => VirtualDisk.IsWithin(path, root));

    /// <summary>System calls that change a file, with the places of their arguments.</summary>
    private sealed record FileCall(int[] Numbers, int Descriptor, int Path)
    {
        public int Flags { get; init; } = None;

        public bool FollowsLink { get; init; } = true;
    }

    /// <summary>The layout of <c>struct seccomp_notif</c>.</summary>
    [StructLayout(LayoutKind.Explicit)]
    private struct Call
    {
        [FieldOffset(0)]
        public ulong Id;

        [FieldOffset(8)]
        public int Thread;

        [FieldOffset(16)]
        public int Number;

        [FieldOffset(32)]
        public fixed long Arguments[6];
    }

    /// <summary>The layout of <c>struct seccomp_notif_resp</c>.</summary>
    private readonly record struct Reply(ulong Id, long Value, int Error, uint Flags);
}
