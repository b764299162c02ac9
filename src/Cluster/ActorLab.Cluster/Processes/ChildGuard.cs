using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;

namespace ActorLab.Cluster;

/// <summary>
/// Kills what the lab leaves behind on Unix. A shell beside the lab waits for the lab's end, and then kills the children and their process
/// groups. On Linux it also finds their descendants, by a variable that these inherit. Callers must not use it concurrently.
/// </summary>
internal sealed partial class ChildGuard
{
    private const string Shell = "/bin/sh";
    private const int SigKill = 9;

    /// <summary>
    /// Each line of input has the seconds of grace and all children. The input ends when the lab does. There are several rounds, because a
    /// process may fork during one.
    /// </summary>
    private const string Script = """
        trap '' INT HUP TERM QUIT PIPE
        exec > /dev/null 2>&1
        while read seconds pids; do grace=$seconds; children=$pids; done
        if [ "$grace" -gt 0 ]; then sleep $grace; fi
        for child in $children; do kill -KILL -$child; kill -KILL $child; done
        for round in 1 2 3; do
          for file in $(grep -ls "$0=" /proc/[0-9]*/environ); do file=${file#/proc/}; kill -KILL ${file%/environ}; done
        done
        """;

    /// <summary>Each lab has its own name for the variable, because a child may be a lab too.</summary>
    private readonly string _variable = $"ACTORLAB_CHILD_{Guid.NewGuid():N}";

    private Process? _shell;
    private long _marks;

    /// <summary>Marks a child that is about to start, and makes sure that the shell runs.</summary>
    /// <returns>The mark, which the child's descendants inherit.</returns>
    public string Mark(ProcessStartInfo start)
    {
        if (_shell?.HasExited != false && File.Exists(Shell))
        {
            var shell = ChildProcesses.InOwnSession(Shell, ["-c", Script.ReplaceLineEndings("\n"), _variable]);
            shell.WorkingDirectory = "/";
            _shell = Process.Start(shell);
        }

        return start.Environment[_variable] = $"{++_marks}";
    }

    /// <summary>Tells the shell which children run now, and how long after the lab's end it kills them.</summary>
    public void Watch(IEnumerable<int> pids, int graceSeconds)
    {
        try
        {
            _shell?.StandardInput.WriteLine($"{graceSeconds} {string.Join(' ', pids)}");
        }
        catch (IOException)
        {
            // Somebody has killed the shell. The next child gets a new one.
        }
    }

    /// <summary>Kills a child's process group, and every process with its mark.</summary>
    public void KillDescendants(int child, string mark)
    {
        Kill(-child, SigKill);
        var wanted = Encoding.UTF8.GetBytes($"{_variable}={mark}\0");
        foreach (var entry in Directory.Exists("/proc") ? Directory.EnumerateDirectories("/proc") : [])
        {
            try
            {
                if (int.TryParse(Path.GetFileName(entry), out var pid)
                    && File.ReadAllBytes(Path.Combine(entry, "environ")).AsSpan().IndexOf(wanted) >= 0)
                {
                    Kill(pid, SigKill);
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // It has ended, or belongs to somebody else.
            }
        }
    }

    /// <summary>It fails, harmlessly, for a process that has ended or belongs to somebody else.</summary>
    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial void Kill(int pid, int signal);
}
