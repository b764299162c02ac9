using System.ComponentModel;
using System.Diagnostics;
using System.Text;

namespace ActorLab.Lab;

/// <summary>
/// Makes sure that a child, and all that it starts, ends with the lab, even if the lab is killed. A child gets a variable that its
/// descendants inherit. A shell beside the lab waits for the lab's end, and then kills the children, their process groups, and on Linux
/// every process with that variable. Windows has a job for this. Safe for any thread.
/// </summary>
internal static class ChildProcesses
{
    /// <summary>Each line lists all children. The input ends when the lab does. A process may fork while a round is under way.</summary>
    private const string Script = """
        trap '' INT HUP TERM QUIT PIPE
        exec > /dev/null 2>&1
        while read now; do children=$now; done
        for child in $children; do kill -KILL -$child; kill -KILL $child; done
        for round in 1 2 3; do
          for file in $(grep -ls "$0=" /proc/[0-9]*/environ); do file=${file#/proc/}; kill -KILL ${file%/environ}; done
        done
        """;

    /// <summary>Each lab has its own name for it, because a child may be a lab too.</summary>
    private static readonly string Variable = $"ACTORLAB_CHILD_{Guid.NewGuid():N}";

    private static readonly Dictionary<Process, (int Pid, string Mark)> Running = [];
    private static Process? _guard;
    private static long _marks;

    /// <summary>The program that runs another in a session of its own; null where there is none.</summary>
    public static string? Setsid { get; } = ((string[])["/usr/bin/setsid", "/bin/setsid"]).FirstOrDefault(File.Exists);

    /// <summary>The caller passes it to <see cref="End"/> when it is done with it.</summary>
    /// <exception cref="Win32Exception">It cannot be started.</exception>
    public static Process Start(ProcessStartInfo start) => Adopt(Process.Start(Marked(start))!);

    /// <inheritdoc cref="Start(ProcessStartInfo)"/>
    public static async Task<Process> Start(ProcessStartInfo start, Spawner spawner) =>
        Adopt(await spawner.Start(Marked(start)).ConfigureAwait(false));

    /// <summary>Kills a child, if it still runs, and all that it has started. A second call does nothing.</summary>
    public static void End(Process process)
    {
        lock (Running)
        {
            if (!Running.Remove(process, out var child))
            {
                return;
            }

            // Without /proc, descendants can be found only while their parent lives.
            process.Kill(entireProcessTree: !OperatingSystem.IsLinux());
            if (Posix.HasSignals)
            {
                Kill(-child.Pid);
                KillMarked(child.Mark);
            }

            TellGuard();
        }
    }

    private static ProcessStartInfo Marked(ProcessStartInfo start)
    {
        lock (Running)
        {
            start.Environment[Variable] = $"{++_marks}";
            if (Posix.HasSignals && _guard?.HasExited != false)
            {
                string[] words = [.. Setsid is null ? [] : new[] { Setsid }, "/bin/sh", "-c", Script.ReplaceLineEndings("\n"), Variable];
                _guard = Process.Start(new ProcessStartInfo(words[0], words[1..])
                {
                    WorkingDirectory = "/",
                    RedirectStandardInput = true,
                    RedirectStandardOutput = true,
                    RedirectStandardError = true,
                });
            }

            return start;
        }
    }

    private static Process Adopt(Process process)
    {
        if (OperatingSystem.IsWindows())
        {
            WindowsJob.Add(process);
        }

        lock (Running)
        {
            Running[process] = (process.Id, process.StartInfo.Environment[Variable]!);
            TellGuard();
            return process;
        }
    }

    private static void KillMarked(string mark)
    {
        var wanted = Encoding.UTF8.GetBytes($"{Variable}={mark}\0");
        foreach (var entry in Directory.Exists("/proc") ? Directory.EnumerateDirectories("/proc") : [])
        {
            try
            {
                if (int.TryParse(Path.GetFileName(entry), out var pid)
                    && File.ReadAllBytes(Path.Combine(entry, "environ")).AsSpan().IndexOf(wanted) >= 0)
                {
                    Kill(pid);
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // It has ended, or belongs to somebody else.
            }
        }
    }

    private static void Kill(int pid)
    {
        try
        {
            Posix.Send(pid, Signal.Kill);
        }
        catch (Win32Exception)
        {
            // It has become somebody else's.
        }
    }

    private static void TellGuard()
    {
        try
        {
            _guard?.StandardInput.WriteLine(string.Join(' ', Running.Values.Select(child => child.Pid)));
        }
        catch (IOException)
        {
            // Somebody has killed the guard. The next child gets a new one.
        }
    }
}
