using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>The thread pool, timers, clocks and dice of a run.</summary>
internal static unsafe class TimeHooks
{
    private const string Timer = "System.Threading.TimerQueueTimer", TimerType = $"{Timer}, {HookAttribute.CoreLibrary}";
    private const uint Never = uint.MaxValue;

    [Hook("System.Threading.ThreadPoolWorkQueue", "Enqueue(Object,Boolean)")]
    internal static void Enqueue(object queue, object work, bool isGlobal)
    {
        // linq2db's static cache queues a scan when the clock is beyond any that it has seen, so that depends on earlier runs.
        if (work is not Task { AsyncState: { } state } || state.GetType() is not { Name: "MemoryCache" or "MemoryCache`2" } cache
            || !cache.Namespace!.StartsWith("LinqToDB", StringComparison.Ordinal))
        {
            World.Current.Post(World.Current.Process, work);
        }
    }

    [Hook("System.Threading.ThreadPoolWorkQueue", "EnqueueAtHighPriority(Object)")]
    internal static void EnqueueUrgent(object queue, object work) => Enqueue(queue, work, isGlobal: true);

    [Hook(Timer, "Change(UInt32,UInt32)")]
    internal static bool ChangeTimer(object timer, uint due, uint period)
    {
        var (world, version) = (World.Current, ++Version(timer));
        if (due != Never && !IsClosed(timer))
        {
            world.After(TimeSpan.FromMilliseconds(due), world.Process, new TimerCallback(timer, version, period));
        }

        return !IsClosed(timer);
    }

    [Hook("System.Diagnostics.Stopwatch", "GetTimestamp()")]
    internal static long Timestamp() =>
        (World.Current.ReadClock() + TimeSpan.TicksPerDay) * (Stopwatch.Frequency / TimeSpan.TicksPerSecond);

    [Hook("System.DateTime", "get_UtcNow()")]
    internal static DateTime UtcNow() => World.Epoch.AddTicks(World.Current.Process.Clock(World.Current.ReadClock()));

    [Hook("System.Environment", "get_TickCount64()")]
    internal static long TickCount64() => (World.Current.ReadClock() + TimeSpan.TicksPerDay) / TimeSpan.TicksPerMillisecond;

    [Hook("System.Environment", "get_TickCount()")]
    internal static int TickCount() => (int)TickCount64();

    [Hook("Interop", "GetRandomBytes(Byte*,Int32)")]
    internal static void RandomBytes(byte* buffer, int length) => World.Current.Fill(new Span<byte>(buffer, length));

    /// <summary>Of version 4, as .NET's are. The cryptography library has a source of its own, which stays real.</summary>
    [Hook("System.Guid", "NewGuid()")]
    internal static Guid NewGuid()
    {
        Span<byte> bytes = stackalloc byte[16];
        World.Current.Fill(bytes);
        bytes[7] = (byte)((bytes[7] & 0x0F) | 0x40);
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new Guid(bytes);
    }

    /// <summary>The real queue never sees these timers, so one of its fields is free to count their changes.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_startTicks")]
    private static extern ref long Version([UnsafeAccessorType(TimerType)] object timer);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_canceled")]
    private static extern ref bool IsClosed([UnsafeAccessorType(TimerType)] object timer);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void Fire([UnsafeAccessorType(TimerType)] object timer, bool isThreadPool);

    private sealed class TimerCallback(object timer, long version, uint period) : Alarm
    {
        public override bool IsOff => Version(timer) != version || IsClosed(timer);

        public override void Execute()
        {
            if (!IsOff)
            {
                _ = period is not (0 or Never) && ChangeTimer(timer, period, period);
                Fire(timer, isThreadPool: false);
            }
        }
    }
}
