using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>
/// Keeps the calling thread, and all that it starts, on one processor. Only one thread of a run goes at a time, and Linux would wake the
/// next on another processor, whose caches are cold. A locked file keeps other runs off that processor. It changes no step.
/// </summary>
public sealed partial class ProcessorClaim(FileStream claim, byte[] allowed) : IDisposable
{
    private const int MaskBytes = 128, ThisThread = 0;

    /// <param name="folder">For the files, which all labs of this user share.</param>
    /// <returns>Null if no processor is free, or this is not Linux.</returns>
    public static ProcessorClaim? Take(string folder)
    {
        if (OwnMask() is not { } allowed)
        {
            return null;
        }

        var current = sched_getcpu();
        var processors = Enumerable.Range(0, 8 * MaskBytes).Where(one => (allowed[one / 8] & (1 << (one % 8))) != 0);
        foreach (var processor in processors.OrderBy(one => one != current))
        {
            if (TryLock(folder, processor) is { } claim)
            {
                var mask = new byte[MaskBytes];
                mask[processor / 8] = (byte)(1 << (processor % 8));
                _ = sched_setaffinity(ThisThread, MaskBytes, mask);
                return new ProcessorClaim(claim, allowed);
            }
        }

        return null;
    }

    /// <summary>Gives the calling thread's processors to a process that takes turns with it, and to that one's later children.</summary>
    public static void ShareWith(int pid)
    {
        if (OwnMask() is { } mask)
        {
            _ = sched_setaffinity(pid, MaskBytes, mask);
        }
    }

    public void Dispose()
    {
        _ = sched_setaffinity(ThisThread, MaskBytes, allowed);
        claim.Dispose();
    }

    private static byte[]? OwnMask()
    {
        var mask = new byte[MaskBytes];
        return OperatingSystem.IsLinux() && sched_getaffinity(ThisThread, MaskBytes, mask) == 0 ? mask : null;
    }

    private static FileStream? TryLock(string folder, int processor)
    {
        try
        {
            var file = Path.Combine(Directory.CreateDirectory(folder).FullName, $"{processor}");
            return File.Open(file, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    [LibraryImport("libc")]
    private static partial int sched_getcpu();

    [LibraryImport("libc")]
    private static partial int sched_getaffinity(int thread, nuint bytes, [Out] byte[] mask);

    [LibraryImport("libc")]
    private static partial int sched_setaffinity(int thread, nuint bytes, byte[] mask);
}
