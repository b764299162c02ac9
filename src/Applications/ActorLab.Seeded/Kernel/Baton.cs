using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>
/// A semaphore between two real threads. On Linux it is the system's own, which hands over in half the time of a monitor.
/// </summary>
internal sealed partial class Baton
{
    /// <summary>Room for a <c>sem_t</c>.</summary>
    private readonly long[] _semaphore = GC.AllocateArray<long>(4, pinned: true);
    private readonly SemaphoreSlim? _portable;

    public Baton()
    {
        if (!OperatingSystem.IsLinux() || sem_init(ref _semaphore[0], 0, 0) != 0)
        {
            _portable = new SemaphoreSlim(0);
        }
    }

    public void Pass()
    {
        if (_portable is null)
        {
            _ = sem_post(ref _semaphore[0]);
            return;
        }

        using var outside = new HookSwitch.Off();
        _portable.Release();
    }

    public void Await()
    {
        if (_portable is null)
        {
            while (sem_wait(ref _semaphore[0]) != 0)
            {
                // A signal has interrupted it.
            }

            return;
        }

        using var outside = new HookSwitch.Off();
        _portable.Wait();
    }

    [LibraryImport("libc")]
    private static partial int sem_init(ref long semaphore, int isShared, uint value);

    [LibraryImport("libc")]
    private static partial int sem_post(ref long semaphore);

    [LibraryImport("libc")]
    private static partial int sem_wait(ref long semaphore);
}
