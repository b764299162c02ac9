using System.Diagnostics;

namespace ActorLab.Seeded;

/// <summary>The thread pool, timers, clocks and dice of a run.</summary>
public static unsafe class TimeHooks
{
    private const uint Never = uint.MaxValue;

    /// <summary>The class of what <see cref="ThreadPool.UnsafeQueueUserWorkItem(WaitCallback, object?)"/> queues.</summary>
    private static readonly Type PlainCallback = DotNetInternals.Member(DotNetInternals.QueuedCallback).Require().DeclaringType!;

    [Hook(DotNetInternals.Enqueue)]
    public static void Enqueue(object queue, object work, bool isGlobal)
    {
        if (!TryAbsorbCacheScan(work))
        {
            World.Current.Post(World.Current.Process, work);
        }
    }

    [Hook(DotNetInternals.EnqueueUrgent)]
    public static void EnqueueUrgent(object queue, object work) => Enqueue(queue, work, isGlobal: true);

    [Hook(DotNetInternals.ChangeTimer)]
    public static bool ChangeTimer(object timer, uint due, uint period)
    {
        var world = World.Current;
        var version = ++Version(timer);
        if (due != Never && !DotNetInternals.IsCanceled(timer))
        {
            world.After(TimeSpan.FromMilliseconds(due), world.Process, new TimerCallback(timer, version, period));
        }

        return !DotNetInternals.IsCanceled(timer);
    }

    /// <summary>A finalizer would stop a timer that the program has dropped, whenever the real collector happens to run.</summary>
    [Hook(DotNetInternals.HoldTimer, IsBefore = true)]
    [Hook("System.Threading.PeriodicTimer", ".ctor(TimeSpan)", IsBefore = true)]
    public static void KeepTimer(object timer, ref byte argument) => GC.SuppressFinalize(timer);

    /// <inheritdoc cref="KeepTimer"/>
    [Hook("System.Threading.PeriodicTimer", ".ctor(TimeSpan,TimeProvider)", IsBefore = true)]
    public static void KeepProvidedTimer(object timer, ref TimeSpan period, ref TimeProvider provider) => GC.SuppressFinalize(timer);

    [Hook("System.Diagnostics.Stopwatch", "GetTimestamp()")]
    public static long Timestamp() =>
        (World.Current.ReadClock() + TimeSpan.TicksPerDay) * (Stopwatch.Frequency / TimeSpan.TicksPerSecond);

    [Hook("System.DateTime", "get_UtcNow()")]
    public static DateTime UtcNow() => World.Epoch.AddTicks(World.Current.Process.Clock(World.Current.ReadClock()));

    [Hook("System.Environment", "get_TickCount64()")]
    public static long TickCount64() => (World.Current.ReadClock() + TimeSpan.TicksPerDay) / TimeSpan.TicksPerMillisecond;

    [Hook("System.Environment", "get_TickCount()")]
    public static int TickCount() => (int)TickCount64();

    [Hook(DotNetInternals.RandomBytes)]
    [Hook(DotNetInternals.SecretBytes)]
    public static void RandomBytes(byte* buffer, int length) => World.Current.Fill(new Span<byte>(buffer, length));

    /// <summary>A GUID of version 4, like .NET's own.</summary>
    [Hook("System.Guid", "NewGuid()")]
    public static Guid NewGuid()
    {
        Span<byte> bytes = stackalloc byte[16];
        World.Current.Fill(bytes);
        bytes[7] = (byte)((bytes[7] & 0x0F) | 0x40);
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new Guid(bytes);
    }

    /// <summary>
    /// The static caches of linq2db and EF Core queue a scan when they see a later time than ever before. That depends on earlier runs,
    /// so it must not be a step. A program may wait for the evictions of Microsoft's cache, so that one is scanned at once.
    /// </summary>
    private static bool TryAbsorbCacheScan(object work)
    {
        if (work.GetType() == PlainCallback)
        {
            return DotNetInternals.CallbackOf(work)?.Target?.GetType().Namespace?.StartsWith("LinqToDB", StringComparison.Ordinal) == true;
        }

        if (work is not Task { AsyncState: { } state } || state.GetType() is not { Name: "MemoryCache" or "MemoryCache`2" } cache)
        {
            return false;
        }

        if (cache.Namespace == "Microsoft.Extensions.Caching.Memory")
        {
            cache.GetMethod("Compact", [typeof(double)])!.Invoke(state, [0.0]); // removes only what has expired
            return true;
        }

        return cache.Namespace?.StartsWith("LinqToDB", StringComparison.Ordinal) == true;
    }

    /// <summary>Counts a timer's changes. The real queue never sees these timers, so one of their fields is free for that.</summary>
    private static ref long Version(object timer) => ref DotNetInternals.StartTicksOf(timer);

    private sealed class TimerCallback(object timer, long version, uint period) : Alarm
    {
        public override bool IsOff => Version(timer) != version || DotNetInternals.IsCanceled(timer);

        public override bool Repeats => period is not (0 or Never);

        public override object Purpose => timer;

        public override void Execute()
        {
            if (IsOff)
            {
                return;
            }

            if (Repeats)
            {
                ChangeTimer(timer, period, period);
            }

            DotNetInternals.Fire(timer, isThreadPool: false);
        }
    }
}
