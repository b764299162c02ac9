using System.ComponentModel;
using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Controller;

namespace ActorLab.Programs;

/// <summary>
/// Starts programs so that they can be paused with all their children. Where there is <c>setsid</c>, each leads a process group that Ctrl-C
/// does not reach.
/// </summary>
internal static class ProcessGroups
{
    public const string FolderVariable = "ACTORLAB_NODE_DIR";

    /// <summary>It is one of the <see cref="ChildProcesses"/>.</summary>
    /// <exception cref="Win32Exception">It cannot be started.</exception>
    public static Process Start(UserProgram program, string folder)
    {
        var start = ChildProcesses.InOwnSession(program.Path, program.Arguments);
        start.WorkingDirectory = Path.GetTempPath();
        start.CreateNoWindow = true;
        start.Environment[FolderVariable] = folder;
        return ChildProcesses.Start(start);
    }

    /// <summary>Pauses or resumes a program. Without <c>setsid</c>, its children keep running.</summary>
    public static void Freeze(Process process, bool isFrozen)
    {
        if (OperatingSystem.IsWindows())
        {
            WindowsSuspension.Set(process, isFrozen);
            return;
        }

        var signal = isFrozen ? Signal.Stop : Signal.Continue;
        var reachedGroup = ChildProcesses.Setsid is not null && Posix.Send(-process.Id, signal);
        if (!reachedGroup && !process.HasExited)
        {
            Posix.Send(process.Id, signal);
        }
    }
}
