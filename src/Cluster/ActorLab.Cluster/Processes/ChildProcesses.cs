using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ActorLab.Cluster;

/// <summary>A child's exit code, and the lines that it printed, without the empty ones.</summary>
public sealed record ChildResult(int ExitCode, IReadOnlyList<string> Output, IReadOnlyList<string> Errors);

/// <summary>
/// The one way to start a process. A child, and all that it starts, ends with the lab, even if the lab is killed: <see cref="ChildGuard"/>
/// sees to that on Unix, and <see cref="WindowsJob"/> on Windows. Safe for any thread.
/// </summary>
public static class ChildProcesses
{
    private static readonly Dictionary<Process, Child> Running = [];
    private static readonly ConditionalWeakTable<ProcessStartInfo, Func<Func<Process>, Process>> Starters = [];
    private static readonly ChildGuard? Guard = OperatingSystem.IsWindows() ? null : new();
    private static readonly Lazy<BlockingCollection<Action>> Starts = new(StartParentThread);

    /// <summary>The program that runs another in a session of its own; null where there is none.</summary>
    public static string? Setsid { get; } =
        OperatingSystem.IsWindows() ? null : ((string[])["/usr/bin/setsid", "/bin/setsid"]).FirstOrDefault(File.Exists);

    /// <summary>Starts a child. When it exits, what it has left running is killed, so that its pipes close.</summary>
    /// <exception cref="Win32Exception">It cannot be started.</exception>
    public static Process Start(ProcessStartInfo start) => StartAsync(start).GetAwaiter().GetResult();

    /// <inheritdoc cref="Start"/>
    /// <param name="start">The program and its arguments.</param>
    /// <param name="graceSeconds">For a child that cleans up when the lab dies: how long the guard waits before it kills any child.</param>
    public static Task<Process> StartAsync(ProcessStartInfo start, int graceSeconds = 0)
    {
        var started = new TaskCompletionSource<Process>(TaskCreationOptions.RunContinuationsAsynchronously);
        Starts.Value.Add(() =>
        {
            try
            {
                started.SetResult(StartGuarded(start, graceSeconds));
            }
            catch (Exception e)
            {
                started.SetException(e);
            }
        });
        return started.Task;
    }

    /// <summary>Lets other code choose the thread that will start this child, and what the child inherits from it.</summary>
    /// <param name="start">A child that is started later.</param>
    /// <param name="starter">Calls the function that it gets, on a thread that outlives the child.</param>
    public static void StartThrough(ProcessStartInfo start, Func<Func<Process>, Process> starter) => Starters.AddOrUpdate(start, starter);

    /// <summary>Runs a child to its end, and collects what it prints.</summary>
    /// <param name="start">The program and its arguments.</param>
    /// <param name="stopped">Kills the child, and cancels the task once it has exited.</param>
    /// <param name="closesInput">Whether a child that reads its input finds the end of it. Otherwise it waits.</param>
    /// <param name="maxLetters">How much is kept of the start, and of the end, of each stream.</param>
    /// <exception cref="Win32Exception">It cannot be started.</exception>
    public static async Task<ChildResult> Run(
        ProcessStartInfo start, CancellationToken stopped, bool closesInput = true, int maxLetters = 1 << 20)
    {
        using var process = await StartAsync(WithPipes(start)).ConfigureAwait(false);
        if (closesInput)
        {
            process.StandardInput.Close();
        }

        var output = ChildOutput.Ends(process.StandardOutput, maxLetters);
        var errors = ChildOutput.Ends(process.StandardError, maxLetters);
        await process.WaitForExitAsync(stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await EndAndWait(process).ConfigureAwait(false);
        stopped.ThrowIfCancellationRequested();
        return new ChildResult(
            process.ExitCode, await output.WaitAsync(stopped).ConfigureAwait(false), await errors.WaitAsync(stopped).ConfigureAwait(false));
    }

    /// <summary>The one exception: a process that outlives this one, as for <c>lab up --detach</c>.</summary>
    public static Process StartDetached(ProcessStartInfo start)
    {
        WindowsHandles.KeepStandardStreamsFromChildren();
        return Process.Start(start)!;
    }

    /// <summary>Starts a shell that removes a temporary folder if the lab is killed, once its children are gone. Unix only.</summary>
    /// <returns>Kill it when the folder has been removed in the usual way.</returns>
    public static Process RemoveAfterDeath(string folder) =>
        StartDetached(InOwnSession("/bin/sh", ["-c", "read line; sleep 3; rm -rf -- \"$0\"", folder]));

    /// <summary>A start with piped streams. Where there is <see cref="Setsid"/>, the program leads a group that Ctrl-C misses.</summary>
    public static ProcessStartInfo InOwnSession(string program, IEnumerable<string> arguments) =>
        WithPipes(Setsid is null ? new(program, arguments) : new(Setsid, [program, .. arguments]));

    /// <summary>Kills a child, if it still runs, and all that it has started. A second call does nothing.</summary>
    public static void End(Process process)
    {
        lock (Running)
        {
            if (Running.ContainsKey(process))
            {
                // Without /proc, descendants can be found only while their parent lives.
                process.Kill(entireProcessTree: !OperatingSystem.IsLinux());
                EndDescendants(process);
            }
        }
    }

    /// <summary>Does what <see cref="End"/> does, and waits until the child has exited.</summary>
    public static Task EndAndWait(Process process)
    {
        End(process);
        return process.WaitForExitAsync();
    }

    private static ProcessStartInfo WithPipes(ProcessStartInfo start)
    {
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        return start;
    }

    /// <summary>
    /// All children are started from one thread that never ends. Nodes ask Linux for a parent-death signal, and that comes when the thread
    /// that forked them ends: started from a pool thread, they would die when the pool shrinks.
    /// </summary>
    private static BlockingCollection<Action> StartParentThread()
    {
        var starts = new BlockingCollection<Action>();
        new Thread(Serve) { IsBackground = true, Name = "spawner" }.UnsafeStart();
        return starts;

        void Serve()
        {
            foreach (var start in starts.GetConsumingEnumerable())
            {
                start();
            }
        }
    }

    private static Process StartGuarded(ProcessStartInfo start, int graceSeconds)
    {
        lock (Running)
        {
            var mark = Guard?.Mark(start) ?? "";
            var process = Starters.TryGetValue(start, out var starter) ? starter(() => Process.Start(start)!) : Process.Start(start)!;
            var job = OperatingSystem.IsWindows() ? WindowsJob.Around(process) : null;
            Running[process] = new Child(process.Id, mark, graceSeconds, job);
            TellGuard();

            // The search for descendants must not delay those who wait for the exit.
            process.Exited += (_, _) => Task.Run(() => EndDescendants(process));
            process.EnableRaisingEvents = true;
            return process;
        }
    }

    private static void EndDescendants(Process process)
    {
        lock (Running)
        {
            if (Running.Remove(process, out var child))
            {
                Guard?.KillDescendants(child.Pid, child.Mark);
                child.Job?.Dispose();
                TellGuard();
            }
        }
    }

    private static void TellGuard() => Guard?.Watch(
        Running.Values.Select(child => child.Pid), Running.Values.Select(child => child.GraceSeconds).DefaultIfEmpty().Max());

    private sealed record Child(int Pid, string Mark, int GraceSeconds, IDisposable? Job);
}
