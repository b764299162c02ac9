namespace ActorLab.Seeded;

/// <summary>A thread that a program starts is a real one, with its own identity and thread statics, that goes only in its turn.</summary>
internal static class ThreadHooks
{
    private const string Threads = "System.Threading.Thread";

    /// <summary>.NET's own waits yield a few hundred times before they block, and must stay below the limit.</summary>
    private const int YieldWeight = 100;
    private const int ExceptionWeight = 1_000;

    /// <summary>A loop that catches an exception and tries again at once is spinning too, until another thread changes something.</summary>
    public static void Install() => AppDomain.CurrentDomain.FirstChanceException += (_, thrown) =>
    {
        try
        {
            if (HookSwitch.IsOn && thrown.Exception is not (ProcessEnded or ThreadAbortException))
            {
                Probes.Throws(thrown.Exception);
                World.Current.Trail?.Touch();
                World.Current.Spin(ExceptionWeight);
            }
        }
        catch (ProcessEnded)
        {
            // No exception may leave this handler.
        }
    };

    /// <summary>The whole start routine is wrapped, because restoring the execution context already runs the program's code.</summary>
    [Hook(DotNetInternals.StartThread, IsBefore = true)]
    public static void Start(object self)
    {
        var thread = (Thread)self;
        var world = World.Current;
        if (world.IsOver)
        {
            throw new ProcessEnded();
        }

        if (thread.ThreadState.HasFlag(ThreadState.Unstarted))
        {
            DotNetInternals.WrapStart(thread, body => world.Adopt(thread, body));
        }
    }

    [Hook(Threads, "Join(Int32)")]
    public static bool Join(object self, int millis)
    {
        var thread = (Thread)self;
        return World.Current.Find(thread) is { } own
            ? own.HasEnded || (millis != 0 && World.Current.Wait([own], null, millis, isInterruptible: true))
            : HookSwitch.Outside(() => thread.Join(0));
    }

    /// <summary>The real state would show when the operating system gets round to parking or ending the thread.</summary>
    [Hook(Threads, "get_ThreadState()")]
    public static ThreadState State(object self)
    {
        using var outside = new HookSwitch.Off();
        var thread = (Thread)self;
        var real = thread.ThreadState;
        return World.Current.Find(thread) switch
        {
            null => real,
            { HasEnded: true } => ThreadState.Stopped,
            _ => (real & ThreadState.Background) | (thread == Thread.CurrentThread ? ThreadState.Running : ThreadState.WaitSleepJoin),
        };
    }

    [Hook(Threads, "get_IsThreadPoolThread()")]
    public static bool IsOfPool(object self) => self == Thread.CurrentThread && World.Current.Find(Thread.CurrentThread) is null;

    /// <summary>When a task is waited for, the real pool would start its own threads inside the run, unless it has them already.</summary>
    [Hook(DotNetInternals.NotifyBlocked)]
    public static bool NotifyBlocked() => false;

    [Hook(Threads, "Sleep(Int32)")]
    public static void Sleep(int millis)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(millis, Timeout.Infinite);
        if (millis == 0)
        {
            World.Current.ThrowIfInterrupted();
            World.Current.Spin(YieldWeight);
        }
        else
        {
            World.Current.Wait([], null, millis, isInterruptible: true);
        }
    }

    [Hook(Threads, "Interrupt()")]
    public static void Interrupt(object self) => World.Current.Interrupt((Thread)self);

    [Hook(Threads, "Yield()")]
    public static bool Yield()
    {
        World.Current.Spin(YieldWeight);
        return false;
    }

    /// <summary>A negative count, with which .NET does nothing, marks a place where the thread may lose its turn.</summary>
    [Hook(Threads, "SpinWait(Int32)")]
    public static void Spin(int iterations)
    {
        if (iterations < 0)
        {
            World.Current.MayPreempt(-iterations);
        }
        else
        {
            World.Current.Spin(YieldWeight);
        }
    }

    /// <summary>Many loops that try again at once call nothing else of .NET's.</summary>
    [Hook("System.Threading.CancellationToken", "get_IsCancellationRequested()", IsBefore = true)]
    public static void PollToken(ref CancellationToken token) => World.Current.Spin(weight: 1);

    /// <summary>Code picks one of several queues or caches by this number.</summary>
    [Hook(Threads, "GetCurrentProcessorId()")]
    public static int Processor() => 0;
}
