using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;

namespace ActorLab.Lab;

/// <summary>A job whose processes Windows ends when its last handle closes, which is when the lab ends.</summary>
[SupportedOSPlatform("windows")]
internal static partial class WindowsJob
{
    private const int ExtendedLimitInformation = 9;
    private const int KillOnJobClose = 0x2000;

    private static readonly nint Job = Create();

    /// <summary>It fails, harmlessly, for a process that has ended already.</summary>
    public static void Add(Process process) => _ = AssignProcessToJobObject(Job, process.Handle);

    private static nint Create()
    {
        // JOBOBJECT_EXTENDED_LIMIT_INFORMATION has its flags after two times of 64 bits.
        var limits = new int[(Environment.Is64BitProcess ? 144 : 112) / sizeof(int)];
        limits[4] = KillOnJobClose;
        var job = CreateJobObjectW(0, 0);
        _ = SetInformationJobObject(job, ExtendedLimitInformation, limits, limits.Length * sizeof(int));
        return job;
    }

    [LibraryImport("kernel32.dll")]
    private static partial nint CreateJobObjectW(nint attributes, nint name);

    [LibraryImport("kernel32.dll")]
    private static partial int SetInformationJobObject(nint job, int kind, [In] int[] information, int bytes);

    [LibraryImport("kernel32.dll")]
    private static partial int AssignProcessToJobObject(nint job, nint process);
}
