using System.Globalization;
using static ActorLab.Seeded.AddressCalls;

namespace ActorLab.Seeded;

/// <summary>
/// Decides the system calls that <see cref="Landlock"/> does not cover: those that change a file's mode, owner, dates or attributes, open a
/// socket, or signal a process. A seccomp filter cannot read a path, so Linux stops the caller and asks the warden's thread. The lab's
/// PostgreSQL is a child of the worker, and is under the same rules.
/// </summary>
/// <param name="writable">Resolved paths.</param>
public sealed class Warden(string[] writable)
{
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
            filter.AddIf(CallFilter.Deny, SystemCall.Control, argument: 1, request);
        }

        filter.Add(CallFilter.Deny, Forbidden);
        filter.Add(CallFilter.AskListener, [Socket, Connect, .. Signals, .. SharedMemory, .. FileCalls.OfAttributes]);
        if (filter.ApplyWithListener() is >= 0 and var listener)
        {
            new Thread(() => SystemCall.Serve(listener, Decide)) { IsBackground = true, Name = "warden" }.Start();
            return;
        }

        var plain = new CallFilter();
        plain.AddIf(CallFilter.Allow, Socket, argument: 0, UnixFamily);
        plain.Add(CallFilter.Deny, [Socket, .. Forbidden]);
        plain.ApplyToProcess();
    }

    /// <summary>A negative number stands for the group of that process. A process that is gone counts as one of ours.</summary>
    public static bool IsOwnOrDescendant(int receiver)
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

    private static bool IsOwn(int thread) => Directory.Exists($"/proc/self/task/{thread}");

    private CallAnswer Decide(SystemCall call) => Allows(call) ? CallAnswer.GoOn : CallAnswer.Denied;

    private bool Allows(SystemCall call)
    {
        const int stream = 1, typeMask = 0xF;
        var arguments = call.Arguments;
        if (call.Number == Socket)
        {
            return (int)arguments[0] == UnixFamily && (arguments[1] & typeMask) == stream;
        }

        if (Signals.Contains(call.Number))
        {
            return IsOwnOrDescendant((int)arguments[0]);
        }

        if (SharedMemory.Contains(call.Number))
        {
            return !IsOwn(call.Thread);
        }

        return call.Number == Connect ? TargetsOf(call) is [{ Unix: { } path }] && IsWritable(path) : AllowsChange(call);
    }

    private bool AllowsChange(SystemCall call)
    {
        if (FileCalls.ChangedBy(call) is not { } files)
        {
            return !IsOwn(call.Thread); // in a container, root cannot look into PostgreSQL, which runs as another user
        }

        var refused = files.Find(file => !IsWritable(file));
        if (refused is not null && IsOwn(call.Thread))
        {
            RefusedChange(refused);
        }

        return refused is null;
    }

    private bool IsWritable(string path) => Array.Exists(writable, root => VirtualDisk.IsWithin(path, root));
}
