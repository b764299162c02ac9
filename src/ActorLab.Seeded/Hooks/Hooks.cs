using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>Connects the patched runtime to this assembly.</summary>
internal static class Hooks
{
    private const string Table = $"{HookAttribute.Table}, {HookAttribute.CoreLibrary}";

    /// <summary>Whether this thread belongs to a run.</summary>
    public static ref bool IsOn => ref Switch(null);

    /// <summary>Once, first thing in a process of <see cref="PrivateRuntime"/>.</summary>
    /// <exception cref="CannotSimulate">A hook is missing or has no effect.</exception>
    public static void Install()
    {
        var table = Type.GetType(Table);
        foreach (var (stand, hook) in HookAttribute.All)
        {
            (table?.GetField(stand.Name) ?? throw PrivateRuntime.Lacks($"{hook}")).SetValue(null, stand.MethodHandle.GetFunctionPointer());
        }

        // The first call spins until the stopwatch moves, and every timer makes it.
        Thread.GetCurrentProcessorId();
        var trial = new World(0);
        if (trial.Run(() => TryOut(trial)) is { } trouble)
        {
            throw PrivateRuntime.Lacks($"a working hook ({trouble.Message.TrimEnd('.')})");
        }
    }

    /// <summary>Does something as if there were no run: in real time, with real threads.</summary>
    public static T Outside<T>(Func<T> work)
    {
        using var outside = new Off();
        return work();
    }

    /// <summary>A hook that is there may still be bypassed, and private members may be gone. This uses each kind once.</summary>
    private static async Task TryOut(World world)
    {
        static void Require(bool works, string what) => _ = works ? 0 : throw new InvalidOperationException(what);
        var (began, ticks, thread) = (Stopwatch.GetTimestamp(), Environment.TickCount64, Environment.CurrentManagedThreadId);
        Require(DateTime.UtcNow - World.Epoch < TimeSpan.FromSeconds(1) && DateTime.UtcNow >= World.Epoch, "DateTime.UtcNow");
        Require(await Task.Run(() => Environment.CurrentManagedThreadId).ConfigureAwait(false) == thread, "the thread pool");
        var (gate, signal) = (new object(), new AutoResetEvent(false));
        using var timer = new Timer(_ => signal.Set(), null, 30, Timeout.Infinite);
        var holder = Task.Run(() => Hold(() => Thread.Sleep(10)));
        await Task.Delay(1).ConfigureAwait(false);
        Hold(() => Require(Environment.TickCount64 - ticks == 10, "lock and Thread.Sleep"));
        Require(holder.Wait(1) && !new SemaphoreSlim(0).Wait(10) && signal.WaitOne(100), "blocking waits");
        Require((int)Stopwatch.GetElapsedTime(began).TotalMilliseconds == 30 && Environment.TickCount - ticks == 30, "the clocks");
        var drawn = world.Draws;
        _ = (Guid.NewGuid(), new Random());
        Require(world.Draws == drawn + 2, "random numbers");

        void Hold(Action work)
        {
            lock (gate)
            {
                work();
            }
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "IsOn")]
    private static extern ref bool Switch([UnsafeAccessorType(Table)] object? table);

    /// <summary>Until it is disposed, this thread calls .NET's own methods.</summary>
    internal readonly ref struct Off : IDisposable
    {
        private readonly bool _wasOn;

        public Off() => (_wasOn, IsOn) = (IsOn, false);

        public void Dispose() => IsOn = _wasOn;
    }
}
