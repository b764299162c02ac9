using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace ActorLab.Cluster;

/// <summary>A job whose processes Windows ends when its last handle closes, at the latest when the lab ends.</summary>
[SupportedOSPlatform("windows")]
internal static partial class WindowsJob
{
    private const int ExtendedLimitInformation = 9;
    private const int KillOnJobClose = 0x2000;

    /// <summary>Puts a process into a new job, which also holds whatever the process starts from now on.</summary>
    /// <returns>The only handle of the job.</returns>
    public static SafeHandle Around(Process process)
    {
        // JOBOBJECT_EXTENDED_LIMIT_INFORMATION has its flags after two times of 64 bits.
        var limits = new int[(Environment.Is64BitProcess ? 144 : 112) / sizeof(int)];
        limits[4] = KillOnJobClose;
        var job = CreateJobObjectW(0, 0);
        _ = SetInformationJobObject(job, ExtendedLimitInformation, limits, limits.Length * sizeof(int));
        _ = AssignProcessToJobObject(job, process.Handle); // fails, harmlessly, for a process that has ended already
        return job;
    }

    [LibraryImport("kernel32.dll")]
    private static partial SafeWaitHandle CreateJobObjectW(nint attributes, nint name);

    [LibraryImport("kernel32.dll")]
    private static partial int SetInformationJobObject(SafeWaitHandle job, int kind, [In] int[] information, int bytes);

    [LibraryImport("kernel32.dll")]
    private static partial int AssignProcessToJobObject(SafeWaitHandle job, nint process);
}
