using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using static ActorLab.Seeded.LibC;

namespace ActorLab.Seeded;

/// <summary>
/// Starts a real process whose calls that change files, lead to addresses or send signals are decided here, in its parent. A new thread
/// confines itself and then starts the process, which inherits that before its first instruction, and passes it on to its children.
/// </summary>
/// <remarks>
/// A thread that the confined thread starts is confined too. So it must never hand work to the thread pool, which may grow then.
/// </remarks>
public static class ConfinedStart
{
    public const int Kill = 62;

    private static readonly Lazy<bool> Trial = new(() =>
    {
        var isPossible = false;
        var thread = new Thread(() => isPossible = Confine(folders: null) is >= 0 and var listener && close(listener) == 0);
        thread.UnsafeStart();
        thread.Join();
        return isPossible;
    });

    /// <summary>It takes Linux 5.5 on x64, outside a container that uses seccomp's notifications itself.</summary>
    public static bool IsPossible => Confinement.IsSupported && Environment.OSVersion.Version >= new Version(5, 5) && Trial.Value;

    /// <param name="start">Starts the process.</param>
    /// <param name="folders">
    /// Those outside which <see cref="Landlock"/> forbids changes, whatever is decided; null for no such limit. It also holds if the
    /// process changes a path while its call is being decided.
    /// </param>
    /// <param name="decide">Called on one thread, for as long as the process or a descendant lives.</param>
    /// <exception cref="Win32Exception">It cannot be started.</exception>
    public static Process Run(Func<Process> start, IEnumerable<string>? folders, Func<SystemCall, CallAnswer> decide)
    {
        var listening = new TaskCompletionSource<int>();
        var started = new TaskCompletionSource<Process>();
        new Thread(StartAndOutlive) { IsBackground = true, Name = "confined parent" }.UnsafeStart();
        var listener = listening.Task.GetAwaiter().GetResult();
        new Thread(() => SystemCall.Serve(listener, decide)) { IsBackground = true, Name = "warden" }.UnsafeStart();
        return started.Task.GetAwaiter().GetResult();

        void StartAndOutlive()
        {
            try
            {
                listening.SetResult(Confine(folders) is >= 0 and var descriptor ? descriptor : throw Confinement.Failed());
                var process = start();
                var id = process.Id;
                started.SetResult(process);
                AwaitEnd(id); // Linux sends a node its parent-death signal when the thread that started it ends
            }
            catch (Exception e)
            {
                listening.TrySetException(new Win32Exception(e.Message));
                started.TrySetException(e);
            }
        }
    }

    /// <returns>The listener; negative if Linux refuses.</returns>
    private static int Confine(IEnumerable<string>? folders)
    {
        const int ioUring = 425;
        if (!Confinement.DropPrivileges())
        {
            return -1;
        }

        if (folders is not null && Landlock.IsAvailable)
        {
            Landlock.Apply(folders, allThreads: false);
        }

        var filter = new CallFilter();
        filter.Add(CallFilter.Deny, ioUring); // no filter sees what it does, and its users do without it
        filter.AddIfAnyBit(CallFilter.AskListener, Kill, argument: 1, bits: -1);
        FileCalls.AskAboutAll(filter);
        AddressCalls.AskAboutAll(filter);
        return filter.ApplyToThreadWithListener();
    }

    /// <summary>It leaves the exit code for .NET to collect.</summary>
    private static void AwaitEnd(int process)
    {
        const int waitId = 247, byId = 1, exitedAndKeep = 0x0100_0004, interrupted = 4;
        while (syscall(waitId, byId, process, 0, exitedAndKeep, 0) != 0 && Marshal.GetLastPInvokeError() == interrupted)
        {
            // A signal has ended the wait.
        }
    }
}
