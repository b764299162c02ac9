using System.Diagnostics;
using System.Security.Cryptography;
using ActorLab.Seeded;

namespace ActorLab.BrowserCluster;

/// <summary>
/// Gives .NET's thread pool, timers, clocks and random numbers to the <see cref="EventLoop"/>. The site diverts these methods in its copy
/// of the browser's runtime, with the simulated machine's <see cref="Patcher"/>.
/// </summary>
public static unsafe class LoopHooks
{
    private const uint Never = uint.MaxValue;
    private const string Cryptography = "System.Security.Cryptography";

    private static readonly TimeSpan LongestWait = TimeSpan.FromMinutes(1);

    private static EventLoop Loop => EventLoop.Current;

    /// <summary>From now on this runtime has only virtual time. A loop must exist.</summary>
    /// <param name="owners">The classes whose hooks this runtime was patched with.</param>
    public static void Install(Type[] owners)
    {
        Thread.GetCurrentProcessorId(); // The first call spins until the stopwatch moves.
        var table = typeof(object).Assembly.GetType(HookSwitch.AddedClass)
            ?? throw new NotSupportedException("Akka runs on one thread only in the playground's copy of .NET.");
        foreach (var hook in owners.SelectMany(owner => owner.GetMethods()).Where(method => method.IsStatic))
        {
            for (var target = 0; table.GetField(HookAttribute.FieldOf(hook, target)) is { } pointer; target++)
            {
                pointer.SetValue(null, hook.MethodHandle.GetFunctionPointer());
            }
        }

        table.GetField(nameof(HookSwitch.IsOn))!.SetValue(null, true);
    }

    [Hook(DotNetInternals.Enqueue)]
    public static void Enqueue(object queue, object work, bool isGlobal) => Loop.Post(Loop.Process, work);

    [Hook(DotNetInternals.ChangeTimer)]
    public static bool ChangeTimer(object timer, uint due, uint period)
    {
        if (due == Never)
        {
            CloseTimer(timer);
            return true;
        }

        var alarm = new TimerAlarm(timer, period);
        Loop.Alarms[timer] = alarm;
        Loop.After(TimeSpan.FromMilliseconds(due), Loop.Process, alarm);
        return true;
    }

    [Hook("System.Threading.TimerQueueTimer", "Dispose()", IsBefore = true)]
    public static void CloseTimer(object timer) => Loop.Alarms.Remove(timer);

    /// <inheritdoc cref="TimeHooks.KeepTimer"/>
    [Hook(DotNetInternals.HoldTimer, IsBefore = true)]
    public static void KeepTimer(object holder, ref byte timer) => TimeHooks.KeepTimer(holder, ref timer);

    [Hook("System.Diagnostics.Stopwatch", "GetTimestamp()")]
    public static long Timestamp() => Loop.ReadClock().Ticks * (Stopwatch.Frequency / TimeSpan.TicksPerSecond);

    /// <summary>The run begins at the Unix epoch, so the times that nodes report are those of the page's clock.</summary>
    [Hook("System.DateTime", "get_UtcNow()")]
    public static DateTime UtcNow() => DateTime.UnixEpoch + (Loop.Variation?.Date ?? TimeSpan.Zero) + Loop.ReadClock();

    [Hook("System.Environment", "get_TickCount64()")]
    public static long TickCount64() =>
        (Loop.ReadClock().Ticks + (TimeSpan.TicksPerDay * (1 + (Loop.Variation?.Salt ?? 0)))) / TimeSpan.TicksPerMillisecond;

    [Hook("System.Environment", "get_TickCount()")]
    public static int TickCount() => (int)TickCount64();

    [Hook(DotNetInternals.RandomBytes)]
    public static void RandomBytes(byte* buffer, int length) => Loop.Fill(new Span<byte>(buffer, length));

    [Hook("Interop", "GetCryptographicallySecureRandomBytes(Byte*,Int32)")]
    public static void GuidBytes(byte* buffer, int length) => RandomBytes(buffer, length);

    [Hook(DotNetInternals.SecretBytes)]
    public static void SecretBytes(byte* buffer, int length) => RandomBytes(buffer, length);

    /// <summary>Every wait for a task ends up here.</summary>
    [Hook("System.Threading.ManualResetEventSlim", "Wait(Int32,CancellationToken)")]
    public static bool Wait(object signal, int millis, CancellationToken token)
    {
        var awaited = (ManualResetEventSlim)signal;
        var hasLimit = millis != Timeout.Infinite;
        var deadline = Loop.Now + (hasLimit ? TimeSpan.FromMilliseconds(millis) : LongestWait);
        Loop.RunUntil(deadline, () => awaited.IsSet || token.IsCancellationRequested);
        token.ThrowIfCancellationRequested();
        if (!awaited.IsSet && !hasLimit)
        {
            throw new TimeoutException("It has blocked for a minute, and a browser has no other thread to go on with.");
        }

        return awaited.IsSet;
    }

    /// <summary>A spinning wait sleeps for at most a millisecond, and must not let other work in.</summary>
    [Hook("System.Threading.Thread", "Sleep(Int32)")]
    public static void Sleep(int millis)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(millis, Timeout.Infinite, "millisecondsTimeout");
        if (millis is > 1 or Timeout.Infinite)
        {
            Loop.RunUntil(Loop.Now + TimeSpan.FromMilliseconds((uint)millis));
        }
    }

    /// <summary>Semaphores and blocking collections wait here.</summary>
    [Hook("System.Threading.Monitor", "Wait(Object,Int32)", IsBefore = true)]
    public static void WaitForPulse(ref object gate, ref int millis) => CodeGuard.RefuseToWaitForThread();

    [Hook("System.Threading.WaitHandle", "WaitOne()")]
    public static bool WaitForHandle(object handle)
    {
        if (((WaitHandle)handle).WaitOne(0))
        {
            return true;
        }

        CodeGuard.RefuseToWaitForThread();
        throw new TimeoutException("It waits for another thread, and a browser has none.");
    }

    [Hook($"{Cryptography}.MD5", "Create()", Cryptography)]
    public static MD5 CreateMd5() => new ManagedMd5();

    private sealed class TimerAlarm(object timer, uint period) : Alarm
    {
        public override bool IsOff => !Loop.Alarms.TryGetValue(timer, out var next) || next != this;

        public override bool Repeats => period is not (0 or Never);

        public override object Purpose => timer;

        public override void Execute()
        {
            if (!IsOff)
            {
                Loop.Recorded.Cause = period is 0 or Never ? Loop.Recorded.Cause : 0; // What has started it is no cause of each tick.
                ChangeTimer(timer, period == 0 ? Never : period, period);
                ((IThreadPoolWorkItem)timer).Execute();
            }
        }
    }
}
