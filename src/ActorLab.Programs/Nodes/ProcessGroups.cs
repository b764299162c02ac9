using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using ActorLab.Lab;

namespace ActorLab.Programs;

/// <summary>
/// Starts programs so that they can be ended with all their children. Where there is <c>setsid</c>, each leads a process group that Ctrl-C
/// does not reach, and a shell beside them kills these groups if the lab itself is killed. Safe for any thread.
/// </summary>
internal sealed class ProcessGroups : IDisposable
{
    public const string FolderVariable = "ACTORLAB_NODE_DIR";

    /// <summary>Only a node's own children have its value, so it finds those that have left their group.</summary>
    private const string MarkVariable = "ACTORLAB_NODE_MARK";

    /// <summary>Each line lists all groups. The input ends when the lab does.</summary>
    private const string Guard = "while read now; do groups=$now; done; for group in $groups; do kill -KILL -$group; done";

    private static readonly string? Setsid = ((string[])["/usr/bin/setsid", "/bin/setsid"]).FirstOrDefault(File.Exists);

    private readonly Guid _id = Guid.NewGuid();
    private readonly HashSet<int> _groups = [];
    private readonly Process? _guard = Setsid is null ? null : Process.Start(Piped(Setsid, ["/bin/sh", "-c", Guard]));

    /// <exception cref="Win32Exception">It cannot be started.</exception>
    public Process Start(UserProgram program, string folder)
    {
        var start = Setsid is null ? Piped(program.Path, program.Arguments) : Piped(Setsid, [program.Path, .. program.Arguments]);
        start.Environment[FolderVariable] = folder;
        start.Environment[MarkVariable] = MarkOf(folder);
        var process = Process.Start(start)!;
        Tell(groups => groups.Add(process.Id));
        return process;
    }

    public static void Send(Process process, Signal signal) =>
        _ = (Setsid is not null && Posix.Send(-process.Id, signal)) || (!process.HasExited && Posix.Send(process.Id, signal));

    /// <summary>Kills a program, if it still runs, and all that it has started.</summary>
    public void Kill(Process process, string folder)
    {
        if (Setsid is null)
        {
            process.Kill(entireProcessTree: true);
            return;
        }

        Send(process, Signal.Kill);
        KillStrays(folder);
        Tell(groups => groups.Remove(process.Id));
    }

    public void Dispose()
    {
        lock (_groups)
        {
            _guard?.Kill();
        }

        _guard?.WaitForExit();
    }

    private static ProcessStartInfo Piped(string program, IEnumerable<string> arguments) => new(program, arguments)
    {
        WorkingDirectory = Path.GetTempPath(),
        RedirectStandardInput = true,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
        CreateNoWindow = true,
    };

    private string MarkOf(string folder) => $"{_id:N} {folder}";

    private void KillStrays(string folder)
    {
        var mark = Encoding.UTF8.GetBytes($"{MarkVariable}={MarkOf(folder)}\0");
        foreach (var entry in Directory.Exists("/proc") ? Directory.EnumerateDirectories("/proc") : [])
        {
            try
            {
                if (int.TryParse(Path.GetFileName(entry), out var pid) && pid != Environment.ProcessId
                    && File.ReadAllBytes(Path.Combine(entry, "environ")).AsSpan().IndexOf(mark) >= 0)
                {
                    Posix.Send(pid, Signal.Kill);
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or Win32Exception)
            {
                // It has ended, or belongs to somebody else.
            }
        }
    }

    private void Tell(Func<HashSet<int>, bool> change)
    {
        lock (_groups)
        {
            try
            {
                if (change(_groups) && _guard is { HasExited: false })
                {
                    _guard.StandardInput.WriteLine(string.Join(' ', _groups));
                }
            }
            catch (IOException)
            {
                // Somebody has killed the guard. The lab still ends its nodes itself.
            }
        }
    }
}
