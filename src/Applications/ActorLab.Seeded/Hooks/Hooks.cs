using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Reflection;
using System.Security.Cryptography;

namespace ActorLab.Seeded;

/// <summary>Connects the patched runtime to this assembly.</summary>
public static class Hooks
{
    private static readonly Type[] Owners =
    [
        typeof(TimeHooks), typeof(WaitHooks), typeof(LockHooks), typeof(ThreadHooks), typeof(ProcessHooks), typeof(EnvironmentHooks),
        typeof(HashHooks), typeof(ListenerHooks), typeof(FileHooks), typeof(SocketHooks), typeof(AsyncSocketHooks), typeof(NameHooks),
        typeof(EscapeHooks), typeof(StaticFieldHooks), typeof(LoadingHooks), typeof(MutexHooks), typeof(RegisteredWaitHooks),
        typeof(UsageHooks), typeof(DatagramHooks), typeof(SharedCacheHooks), typeof(DisguiseHooks), typeof(StackTraceHooks),
        typeof(RequestHooks), typeof(WindowsFileHooks), typeof(ImmutableOrderHooks),
    ];

    /// <summary>The hooks for Unix or for Windows, each with the method that it replaces.</summary>
    public static IEnumerable<(MethodInfo Method, HookSite Site)> For(bool isUnix) =>
        Owners.SelectMany(HookAttribute.SitesOf).Where(hook => hook.Site.Target.IsExpectedOn(isUnix));

    /// <summary>Call it once, at the start of a process that runs on the <see cref="PrivateRuntime"/>.</summary>
    /// <exception cref="CannotSimulate">A private member is missing, or a hook has no effect.</exception>
    public static void Install()
    {
        // The rows of ASP.NET Core are checked by the agent.
        foreach (var member in DotNetInternals.All)
        {
            if (member.Assembly.StartsWith("System.", StringComparison.Ordinal) && member.IsExpectedHere)
            {
                member.Require();
            }
        }

        var pointers = typeof(object).Assembly.GetType(HookSwitch.AddedClass);
        foreach (var (method, site) in For(isUnix: !OperatingSystem.IsWindows()))
        {
            var pointer = pointers?.GetField(site.Name) ?? throw CannotSimulate.Without($"{site.Target}");
            pointer.SetValue(null, method.MethodHandle.GetFunctionPointer());
        }

        // The first call spins until the stopwatch moves, and every timer makes it.
        Thread.GetCurrentProcessorId();

        // The first handle of a socket starts threads that wait in native code, which must not be those of a run.
        new SafeSocketHandle(-1, ownsHandle: false).Dispose();
        Terminal.Install();
        EnvironmentHooks.Install();
        ThreadHooks.Install();
        HttpClient.DefaultProxy = new WebProxy(); // none, whatever the machine's variables say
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
        _ = RandomNumberGenerator.GetBytes(1);
        Require(world.Draws == drawn + 3, "random numbers");
        Require(Enumerable.Range(0, 32).All(_ => new object().GetHashCode() % 2 == 1), "hash codes"); // the hook makes them odd
        var own = new Thread(() => Thread.Sleep(5));
        own.Start();
        Require(!own.Join(4) && own.Join(2), "threads");
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        using var client = new TcpClient();
        listener.Start();
        await client.ConnectAsync((IPEndPoint)listener.LocalEndpoint).ConfigureAwait(false);
        Require(listener.Pending() && client.Client.Handle >= SimulatedNetwork.FirstDescriptor, "sockets");
        if (OperatingSystem.IsWindows())
        {
            TryOutDisk(world);
        }

        void Hold(Action work)
        {
            lock (gate)
            {
                work();
            }
        }
    }

    /// <summary>On Windows only the hooks protect the user's files, so no program runs until they are seen to work.</summary>
    private static void TryOutDisk(World world)
    {
        var folder = HookSwitch.Outside(() => Directory.CreateTempSubdirectory("actorlab-trial-"));
        try
        {
            var real = folder.CreateSubdirectory("real").FullName;
            var disk = new VirtualDisk(Path.Combine(folder.FullName, "disk"), []);
            var (first, second) = (Path.Combine(real, "first"), Path.Combine(real, "second"));
            File.WriteAllText(first, "real");
            world.As(new SimulatedProcess(world, "trial") { Disk = disk }, () =>
            {
                File.AppendAllText(first, " changed");
                File.Copy(first, second);
                File.Delete(first);
                File.Move(second, first);
                Directory.CreateDirectory(second);
            });
            Require(File.ReadAllText(first) == "real" && !Path.Exists(second), "the virtual disk");
        }
        finally
        {
            folder.Delete(recursive: true);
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
