using System.Diagnostics;
using System.Runtime.CompilerServices;
using ActorLab.Playground;
using ActorLab.Seeded;

namespace ActorLab.BrowserCluster;

/// <summary>
/// The parts of .NET that ask which thread is running, and so would take all of a reader's code for one thread. The compiler leads their
/// uses through this class. Thread-local values are kept by <see cref="PoolThread"/>. A wait for another thread stops the run: that
/// thread may be lower on the page's real stack, where it cannot go on.
/// </summary>
[StackTraceHidden]
public static class ThreadBound
{
    /// <summary>The last user of each lock, the first of each thread-local value, and the maker of each lazy value.</summary>
    private static readonly ConditionalWeakTable<object, VirtualThread> Users = [];

    /// <summary>By process, the threads that are in a static constructor, by the holders of their classes.</summary>
    private static readonly ConditionalWeakTable<object, Dictionary<nint, VirtualThread>> Constructors = [];

    /// <summary>The instances of <see cref="ThreadLocal{T}"/> that have a copy.</summary>
    private static readonly ConditionalWeakTable<object, object> Copied = [];

    private static VirtualThread Thread => EventLoop.Current.Thread;

    /// <inheritdoc cref="StaticFields.Create"/>
    public static object Create(ref int slot, RuntimeTypeHandle holder, nint constructor)
    {
        var running = Constructors.GetOrCreateValue(Waits.RunningProcess() ?? EventLoop.Current);
        if (!running.TryAdd(holder.Value, Thread))
        {
            RequireSameThread(running[holder.Value], "needs a class whose static constructor blocks on another thread");
            return StaticFields.Create(ref slot, holder, constructor);
        }

        try
        {
            return StaticFields.Create(ref slot, holder, constructor);
        }
        finally
        {
            running.Remove(holder.Value);
        }
    }

    /// <summary>Gives the holder of a class's <c>[ThreadStatic]</c> fields.</summary>
    public static object CreateOfThread(ref int slot, RuntimeTypeHandle holder) =>
        PoolThread.Of(Thread).ValueOf(Type.GetTypeFromHandle(holder)!, type => RuntimeHelpers.GetUninitializedObject((Type)type));

    public static T ValueOf<T>(Lazy<T> lazy)
    {
        if (lazy.IsValueCreated)
        {
            return lazy.Value;
        }

        var isFirst = Users.TryAdd(lazy, Thread);
        try
        {
            return lazy.Value;
        }
        catch (InvalidOperationException) when (Users.TryGetValue(lazy, out var maker))
        {
            RequireSameThread(maker, "needs a Lazy whose factory blocks on another thread"); // .NET has taken it for a recursion.
            throw;
        }
        finally
        {
            if (isFirst)
            {
                Users.Remove(lazy);
            }
        }
    }

    /// <summary>The first thread that uses an instance gets that, and each other one a copy.</summary>
    public static ThreadLocal<T> LocalOf<T>(ThreadLocal<T> local)
    {
        return (ThreadLocal<T>)PoolThread.Of(Thread).ValueOf(local, _ => Users.TryAdd(local, Thread) ? local : Copy());

        ThreadLocal<T> Copy()
        {
            Copied.TryAdd(local, local);
            return Seeded.DotNetInternals.OfBrowser.FactoryOf(local) is { } factory ? new(factory) : new();
        }
    }

    /// <summary>Stands for <see cref="ThreadLocal{T}.Values"/>.</summary>
    public static IList<T> ValuesOf<T>(ThreadLocal<T> local)
    {
        if (Copied.TryGetValue(local, out _))
        {
            CodeGuard.RefuseThreads("reads a ThreadLocal's values of all threads, and the page keeps those apart");
        }

        return local.Values;
    }

    /// <summary>Called before a lock of .NET is taken, left or asked about.</summary>
    public static void Use(object? gate)
    {
        if (gate is not (Mutex or ReaderWriterLockSlim))
        {
            return;
        }

        if (Users.TryGetValue(gate, out var last) && last != Thread && IsHeld(gate))
        {
            RequireSameThread(last, $"uses a {gate.GetType().Name} that another thread has");
        }

        Users.AddOrUpdate(gate, Thread);
    }

    private static bool IsHeld(object gate)
    {
        if (gate is ReaderWriterLockSlim slim)
        {
            return slim.IsReadLockHeld || slim.IsWriteLockHeld || slim.IsUpgradeableReadLockHeld;
        }

        try
        {
            ((Mutex)gate).ReleaseMutex(); // It tells in no other way.
            return ((Mutex)gate).WaitOne(0);
        }
        catch (ApplicationException)
        {
            return false;
        }
    }

    private static void RequireSameThread(VirtualThread other, string what)
    {
        if (other != Thread)
        {
            CodeGuard.RefuseThreads($"{what}, and the page has one thread for both");
        }
    }
}
