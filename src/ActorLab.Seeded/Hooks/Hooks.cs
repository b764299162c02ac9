using System.Diagnostics;
using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>Connects the patched runtime to this assembly.</summary>
internal static class Hooks
{
    /// <summary>The hooks for a version of .NET, each with the method that it replaces.</summary>
    public static IEnumerable<(MethodInfo Method, RuntimeMember Target)> For(Version runtime) =>
        from owner in new[] { typeof(TimeHooks), typeof(WaitHooks), typeof(LockHooks), typeof(ProcessHooks), typeof(EscapeHooks) }
        from method in owner.GetMethods().OrderBy(one => one.Name, StringComparer.Ordinal)
        let hook = method.GetCustomAttribute<HookAttribute>()
        where hook is not null && hook.Target.IsExpectedIn(runtime)
        select (method, hook.Target);

    /// <summary>Call it once, at the start of a process that runs on the <see cref="PrivateRuntime"/>.</summary>
    /// <exception cref="CannotSimulate">A private member is missing, or a hook has no effect.</exception>
    public static void Install()
    {
        // The rows of other assemblies are checked when they are patched, or by the agent.
        foreach (var member in DotNetInternals.All)
        {
            if (member.Assembly == RuntimeMember.CoreLibrary && member.IsExpectedIn(Environment.Version))
            {
                member.Require();
            }
        }

        var pointers = typeof(object).Assembly.GetType(HookSwitch.AddedClass);
        foreach (var (method, target) in For(Environment.Version))
        {
            var pointer = pointers?.GetField(method.Name) ?? throw CannotSimulate.Without($"{target}");
            pointer.SetValue(null, method.MethodHandle.GetFunctionPointer());
        }

        // The first call spins until the stopwatch moves, and every timer makes it.
        Thread.GetCurrentProcessorId();
        var trial = new World(0);
        if (trial.Run(() => TryOut(trial)) is { } trouble)
        {
            throw CannotSimulate.Without($"a working hook ({trouble.Message.TrimEnd('.')})");
        }
    }

    /// <summary>Uses each kind of hook once, because a new .NET may keep a hooked method and no longer call it.</summary>
    private static async Task TryOut(World world)
    {
        var began = Stopwatch.GetTimestamp();
        var ticks = Environment.TickCount64;
        var thread = Environment.CurrentManagedThreadId;
        Require(DateTime.UtcNow - World.Epoch < TimeSpan.FromSeconds(1) && DateTime.UtcNow >= World.Epoch, "DateTime.UtcNow");
        Require(await Task.Run(() => Environment.CurrentManagedThreadId).ConfigureAwait(false) == thread, "the thread pool");
        var gate = new object();
        var signal = new AutoResetEvent(false);
        using var timer = new Timer(_ => signal.Set(), null, 30, Timeout.Infinite);
        var holder = Task.Run(() => Hold(() => Thread.Sleep(10)));
        await Task.Delay(1).ConfigureAwait(false);
        Hold(() => Require(Environment.TickCount64 - ticks == 10, "lock and Thread.Sleep"));
        Require(holder.Wait(1) && !new SemaphoreSlim(0).Wait(10) && signal.WaitOne(100), "blocking waits");
        Require((int)Stopwatch.GetElapsedTime(began).TotalMilliseconds == 30 && Environment.TickCount - ticks == 30, "the clocks");
        var drawn = world.Draws;
        _ = Guid.NewGuid();
        _ = new Random();
        Require(world.Draws == drawn + 2, "random numbers");

        void Hold(Action work)
        {
            lock (gate)
            {
                work();
            }
        }
    }

    private static void Require(bool works, string what)
    {
        if (!works)
        {
            throw new InvalidOperationException(what);
        }
    }
}
