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
    public Task A_kill_unwinds_a_blocked_thread_and_frees_its_lock() => runtime.Run(static async world =>
    {
        var node = new SimulatedProcess(world, "n1");
        var gate = new object();
        var wentOn = false;
        world.Post(node, () =>
        {
            lock (gate)
            {
                Thread.Sleep(100);
                wentOn = true;
            }
        });
        await Task.Delay(10);
        node.Exit(SimulatedProcess.Killed);
        Assert.True(Monitor.TryEnter(gate, 1));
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

    /// <summary>Starts a process that notes the time every 10 ms.</summary>
    private static (SimulatedProcess Process, List<int> Ticks) StartTicking(World world, string name)
    {
        var process = new SimulatedProcess(world, name);
        var ticks = new List<int>();
        world.Post(process, () => _ = new Timer(_ => ticks.Add(world.Now.Milliseconds), null, 10, 10));
        return (process, ticks);
    }
}
