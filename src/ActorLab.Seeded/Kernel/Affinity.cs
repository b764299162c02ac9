using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>Only one thread of a run goes at a time, and Linux would wake the next on another processor, whose caches are cold.</summary>
internal static partial class Affinity
{
    /// <summary>Keeps the calling thread, and all that it starts, on its processor. It does no harm if that is refused.</summary>
    public static void StayOnThisProcessor()
    {
        if (OperatingSystem.IsLinux() && sched_getcpu() is >= 0 and var processor)
        {
            var mask = new ulong[(processor / 64) + 1];
            mask[^1] = 1UL << (processor % 64);
            _ = sched_setaffinity(0, (nuint)(mask.Length * sizeof(ulong)), mask);
        }
    }

    [LibraryImport("libc")]
    private static partial int sched_getcpu();

    [LibraryImport("libc")]
    private static partial int sched_setaffinity(int thread, nuint bytes, ulong[] mask);
}
