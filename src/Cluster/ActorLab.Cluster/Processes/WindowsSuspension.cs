using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace ActorLab.Cluster;

/// <summary>What Windows has in place of SIGSTOP and SIGCONT.</summary>
[SupportedOSPlatform("windows")]
public static partial class WindowsSuspension
{
    private const int ProcessIsTerminating = unchecked((int)0xC000_010A);

    /// <summary>Suspends or resumes all threads of a process. Windows counts suspensions, so call it only to change the state.</summary>
    /// <exception cref="Win32Exception">Windows refuses, although the process still runs.</exception>
    public static void Set(Process process, bool isSuspended)
    {
        var status = isSuspended ? NtSuspendProcess(process.SafeHandle) : NtResumeProcess(process.SafeHandle);
        if (status is < 0 and not ProcessIsTerminating && !process.HasExited)
        {
            throw new Win32Exception(RtlNtStatusToDosError(status));
        }
    }

    [LibraryImport("ntdll.dll")]
    private static partial int NtSuspendProcess(SafeProcessHandle process);

    [LibraryImport("ntdll.dll")]
    private static partial int NtResumeProcess(SafeProcessHandle process);

    [LibraryImport("ntdll.dll")]
    private static partial int RtlNtStatusToDosError(int status);
}
