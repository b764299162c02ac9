using System.Diagnostics;
using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>Timers and clocks. Every delay here is virtual.</summary>
[Collection(nameof(PatchedRuntime))]
public sealed class VirtualTimeTests(PatchedRuntime runtime)
{
    [Fact]
    public Task Time_jumps_to_the_next_timer_on_every_clock() => runtime.Run(static async world =>
    {
        var watch = Stopwatch.StartNew();
        var ticks = Environment.TickCount64;
        await Task.Delay(TimeSpan.FromDays(1));
        Assert.Equal(86_400_000, watch.ElapsedMilliseconds);
        Assert.Equal(86_400_000, Environment.TickCount64 - ticks);
        Assert.Equal(World.Epoch + world.Now, DateTime.UtcNow);
    });

    [Fact]
    public Task An_observer_may_read_the_clock_as_often_as_it_likes() => runtime.Run(static async world =>
    {
        static void ReadClock() => _ = Enumerable.Range(0, 5_000).Max(_ => DateTime.UtcNow);
        await Task.Delay(1);
        var before = world.Now;
        world.Observe(ReadClock);
        Assert.Equal(World.Epoch + before, DateTime.UtcNow);

        var moved = TimeSpan.MaxValue;
        void Look()
        {
            var reached = world.Now;
            ReadClock();
            moved = world.Now - reached;
        }

        world.Breakpoint = (before, Look);
        await Task.Delay(1);
        Assert.Equal(TimeSpan.Zero, moved);
    });

    [Fact]
    public Task A_timer_repeats_as_last_set_until_it_is_disposed() => runtime.Run(static async world =>
    {
        var fired = new List<int>();
        using (var timer = new Timer(_ => fired.Add(world.Now.Milliseconds), null, dueTime: 5, period: 5))
        {
            timer.Change(dueTime: 10, period: 20);
            await Task.Delay(60);
        }

        await Task.Delay(60);
        Assert.Equal([10, 30, 50], fired);
    });

    [Fact]
    public Task Skew_and_drift_move_only_the_clock_of_their_process() => runtime.Run(static async world =>
    {
        var node = new SimulatedProcess(world, "n1");
        node.Skew(TimeSpan.FromSeconds(5), driftPerSecond: TimeSpan.FromMilliseconds(100));
        await Task.Delay(10_000);
        var now = DateTime.UtcNow;
        world.As(node, () => Assert.Equal(6_000, (int)(DateTime.UtcNow - now).TotalMilliseconds));
    });

    [Fact]
    public async Task A_run_that_waits_for_nothing_ends()
    {
        var result = await runtime.Try(static _ => new TaskCompletionSource().Task);
        Assert.Contains("Nothing is left to run", result.Trouble, StringComparison.Ordinal);
    }
}
