using System.Runtime.InteropServices;

namespace ActorLab.Workbench;

/// <summary>A history stays in memory until the process ends, so collecting garbage while it is read only copies it around.</summary>
internal static partial class FirstCollection
{
    private const long MinFileBytes = 1 << 20;
    private const long BudgetBytes = 128 << 20;
    private const int AdviseHugePages = 14;

    /// <summary>Postpones garbage collection for a large file. The runtime resumes it by itself once the budget is allocated.</summary>
    public static void PostponeFor(string path)
    {
        if (!File.Exists(path) || new FileInfo(path).Length < MinFileBytes || GC.GetGCMemoryInfo().TotalAvailableMemoryBytes < 8 * BudgetBytes)
        {
            return;
        }

        try
        {
            if (GC.TryStartNoGCRegion(BudgetBytes) && OperatingSystem.IsLinux())
            {
                AskForHugePages();
            }
        }
        catch (Exception error) when (error is InvalidOperationException or ArgumentOutOfRangeException)
        {
            // It is postponed already, or this runtime allows less. Only speed depends on it.
        }
    }

    /// <summary>
    /// The budget is fresh memory, mostly just after the newest object, and would cost a page fault for every 4 KiB. The range is a generous
    /// guess: the advice changes no contents, so it does no harm if the heap lies elsewhere or the kernel declines.
    /// </summary>
    private static unsafe void AskForHugePages()
    {
        fixed (byte* newest = new byte[Environment.SystemPageSize])
        {
            _ = Advise((nuint)newest & ~(nuint)(Environment.SystemPageSize - 1), (nuint)(4 * BudgetBytes), AdviseHugePages);
        }
    }

    [LibraryImport("libc", EntryPoint = "madvise")]
    private static partial int Advise(nuint address, nuint length, int advice);
}
