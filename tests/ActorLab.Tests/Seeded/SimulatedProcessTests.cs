using System.Diagnostics;
using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>Work belongs to a process, and dies or pauses with it.</summary>
[Collection(nameof(PatchedRuntime))]
public sealed class SimulatedProcessTests(PatchedRuntime runtime)
{
    [Fact]
    public Task A_kill_ends_the_timers_of_that_process_only() => runtime.Run(static async world =>
    {
        var (victim, victimsTicks) = StartTicking(world, "n1");
        var (_, othersTicks) = StartTicking(world, "n2");
        await Task.Delay(25);
        victim.Exit(SimulatedProcess.Killed);
        await Task.Delay(20);
        Assert.Equal([10, 20], victimsTicks);
        Assert.Equal([10, 20, 30, 40], othersTicks);
    });

    [Fact]
    public Task A_kill_frees_the_lock_of_a_blocked_thread_and_runs_none_of_its_code() => runtime.Run(static async world =>
    {
        var node = new SimulatedProcess(world, "n1");
        var gate = new object();
        var wentOn = false;
        world.Post(node, () =>
        {
            lock (gate)
            {
                try
                {
                    Thread.Sleep(100);
                }
                finally
                {
                    wentOn = true;
                }
            }
        });
        await Task.Delay(10);
        node.Exit(SimulatedProcess.Killed);
        Assert.True(Monitor.TryEnter(gate, 1));
        await Task.Delay(200);
        Assert.False(wentOn);
    });

    [Fact]
    public Task An_uncaught_exception_ends_its_process_once() => runtime.Run(static async world =>
    {
        var node = new SimulatedProcess(world, "n1");
        var ends = new List<(int, string?)>();
        node.Ended += (code, uncaught) => ends.Add((code, uncaught?.Message));
        world.Post(node, () => throw new InvalidOperationException("bug"));
        await Task.Delay(1);
        node.Exit(SimulatedProcess.Killed);
        Assert.Equal([(SimulatedProcess.Aborted, "bug")], ends);
    });

    [Fact]
    public Task A_pause_holds_work_until_the_process_resumes() => runtime.Run(static async world =>
    {
        var (node, ticks) = StartTicking(world, "n1");
        await Task.Delay(15);
        node.Pause();
        await Task.Delay(100);
        node.Resume();
        await Task.Delay(15);
        Assert.Equal([10, 115, 125], ticks);
    });

    [Fact]
    public Task Each_process_has_its_own_switches_culture_and_time_zone() => runtime.Run(static world =>
    {
        var node = new SimulatedProcess(world, "n1") { Environment = { Variables = { ["TZ"] = "Asia/Tokyo" } } };
        var culture = new System.Globalization.CultureInfo("") { NumberFormat = { NumberDecimalSeparator = "," } };
        world.As(node, () => AppContext.SetSwitch("own", true));
        world.As(node, () => System.Globalization.CultureInfo.DefaultThreadCurrentCulture = culture);
        world.As(node, () => Assert.Equal("True 1,5 9 n1", Seen()));
        Assert.Equal("False 1.5 0 lab", Seen());
        return Task.CompletedTask;

        static string Seen() => $"{AppContext.TryGetSwitch("own", out _)} {1.5} {DateTime.Now.Hour} {Environment.MachineName}";
    });

    [Fact]
    public Task A_listener_hears_only_its_own_process_and_ends_with_it() => runtime.Run(static world =>
    {
        var node = new SimulatedProcess(world, "n1");
        using var source = new ActivitySource("test");
        var heard = new List<string>();
        world.As(node, () => ActivitySource.AddActivityListener(new ActivityListener
        {
            ShouldListenTo = one => one == source,
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = activity => heard.Add(activity.OperationName),
        }));
        world.As(node, () => source.StartActivity("own")?.Stop());
        source.StartActivity("another's")?.Stop();
        node.Exit(SimulatedProcess.Killed);
        Assert.Equal(["own"], heard);
        Assert.False(source.HasListeners());
        return Task.CompletedTask;
    });

    /// <summary>Starts a process that notes the time every 10 ms.</summary>
    private static (SimulatedProcess Process, List<int> Ticks) StartTicking(World world, string name)
    {
        var process = new SimulatedProcess(world, name);
        var ticks = new List<int>();
        world.Post(process, () => _ = new Timer(_ => ticks.Add(world.Now.Milliseconds), null, 10, 10));
        return (process, ticks);
    }

    [Fact]
    public Task The_process_that_runs_a_static_constructor_ends_like_any_later_one() => runtime.Run(static world =>
    {
        var process = new SimulatedProcess(world, "n1");
        world.As(process, () =>
        {
            AppDomain.CurrentDomain.ProcessExit += (_, _) => ExitsStatically.Heard.Add("own");
            ExitsStatically.Heard.Clear();
            process.ExitInOrder(0);
        });
        Assert.Equal(["own"], ExitsStatically.Heard);
        return Task.CompletedTask;
    });

    private static class ExitsStatically
    {
        static ExitsStatically() => AppDomain.CurrentDomain.ProcessExit += (_, _) => Heard.Add("static");

        public static List<string> Heard { get; } = [];
    }
}
