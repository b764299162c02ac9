namespace ActorLab.Tests.Seeded;

/// <summary>A thread that blocks does so in virtual time, while the rest of the world runs.</summary>
[Collection(nameof(PatchedRuntime))]
public sealed class BlockingWaitTests(PatchedRuntime runtime)
{
    [Fact]
    public Task Waits_end_when_they_are_due_whichever_began_first() => runtime.Run(static async world =>
    {
        var woken = new List<int>();
        int[] lengths = [30, 10, 40, 20];
        await Task.WhenAll(lengths.Select(millis => Task.Run(() =>
        {
            Thread.Sleep(millis);
            woken.Add(world.Now.Milliseconds);
        })));
        Assert.Equal([10, 20, 30, 40], woken);
    });

    [Fact]
    public Task A_wait_ends_at_its_signal_or_its_timeout() => runtime.Run(static async world =>
    {
        using var signal = new SemaphoreSlim(0);
        var patient = Task.Run(() => (signal.Wait(100), world.Now.Milliseconds));
        var hasty = Task.Run(() => (signal.Wait(10), world.Now.Milliseconds));
        await Task.Delay(50);
        signal.Release();
        Assert.Equal((false, 10), await hasty);
        Assert.Equal((true, 50), await patient);
    });

    [Fact]
    public Task A_blocked_thread_keeps_its_lock() => runtime.Run(static async world =>
    {
        var gate = new Lock();
        var entered = new List<int>();
        await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => Task.Run(() =>
        {
            lock (gate)
            {
                entered.Add(world.Now.Milliseconds);
                Thread.Sleep(10);
            }
        })));
        Assert.Equal([0, 10, 20], entered);
    });
}
