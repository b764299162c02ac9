using System.Runtime.CompilerServices;
using Microsoft.Win32.SafeHandles;

namespace ActorLab.Seeded;

/// <summary>The state of a <see cref="Mutex"/>. A real one cannot be taken for a thread that waits, and a name makes it a file.</summary>
public sealed class SimulatedMutex
{
    private static readonly ConditionalWeakTable<SafeWaitHandle, SimulatedMutex> ByHandle = [];

    private readonly List<SafeWaitHandle> _handles = [];
    private int _depth;

    /// <summary>Null while it is free.</summary>
    public Thread? Owner { get; private set; }

    /// <summary>A named one exists only while something has it open.</summary>
    public bool IsOpen => _handles.Exists(handle => !handle.IsClosed);

    /// <summary>Whether its owner has ended without releasing it.</summary>
    public bool IsAbandoned => Owner is not null && World.Current.Find(Owner) is { HasEnded: true };

    /// <returns>Null for another kind of handle, or a mutex that was made outside the simulation.</returns>
    public static SimulatedMutex? Of(WaitHandle handle)
    {
        using var outside = new HookSwitch.Off();
        return handle is Mutex && ByHandle.TryGetValue(handle.SafeWaitHandle, out var mutex) ? mutex : null;
    }

    /// <summary>Makes an object of .NET's stand for this mutex. Its handle is that of a real one, which stays free.</summary>
    public void Open(Mutex mutex)
    {
        using var outside = new HookSwitch.Off();
        mutex.SafeWaitHandle = new Mutex().SafeWaitHandle;
        _handles.RemoveAll(handle => handle.IsClosed);
        _handles.Add(mutex.SafeWaitHandle);
        ByHandle.Add(mutex.SafeWaitHandle, this);
    }

    public bool IsFreeFor(Thread thread) => Owner is null || Owner == thread || IsAbandoned;

    /// <summary>Call it only if it <see cref="IsFreeFor"/> this thread.</summary>
    public void Take(Thread thread)
    {
        _depth = Owner == thread ? _depth + 1 : 1;
        Owner = thread;
    }

    /// <exception cref="ApplicationException">The calling thread does not have it.</exception>
    public void Release()
    {
        if (Owner != Thread.CurrentThread)
        {
            throw new ApplicationException("Object synchronization method was called from an unsynchronized block of code.");
        }

        if (--_depth == 0)
        {
            Owner = null;
        }
    }
}
