using System.Diagnostics;
using System.Runtime.InteropServices;

namespace ActorLab.Agent;

/// <summary>Ties the process to the lab's.</summary>
internal static class Lifeline
{
    private const int SetParentDeathSignal = 1;
    private const int SigKill = 9;

    /// <summary>The process ends with the lab, even while it is paused, and Ctrl-C in the lab's terminal does not reach it.</summary>
    public static void Hold(int parentPid)
    {
        if (!OperatingSystem.IsWindows())
        {
            _ = setpgid(0, 0);
        }

        if (!OperatingSystem.IsLinux() || prctl(SetParentDeathSignal, SigKill, 0, 0, 0) != 0)
        {
            Process.GetProcessById(parentPid).WaitForExitAsync().ContinueWith(_ => CurrentProcess.Kill(), TaskScheduler.Default);
        }
        else if (getppid() != parentPid)
        {
            CurrentProcess.Kill();
        }
    }

    [DllImport("libc")]
    private static extern int prctl(int option, nuint signal, nuint unused3, nuint unused4, nuint unused5);

    [DllImport("libc")]
    private static extern int getppid();

    [DllImport("libc")]
    private static extern int setpgid(int pid, int group);
}
