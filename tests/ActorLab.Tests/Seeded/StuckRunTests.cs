namespace ActorLab.Tests.Seeded;

/// <summary>A step that never ends gets a sentence with its line. Its process is of no use afterwards, so each test has its own.</summary>
[Trait("Tier", "Weekly")]
public sealed class StuckRunTests : IDisposable
{
    private readonly PatchedRuntime _runtime = new();

    [Fact]
    public async Task A_thread_that_never_waits_is_named()
    {
        var result = await _runtime.Try(static world =>
        {
            world.StepLimitSeconds = 2;
            new Thread(Reality.Stuck.Spin).Start();
            return Task.Delay(1_000);
        });
        Assert.Matches(@"without waiting in Stuck.Spin \(Stuck.cs, line \d+\)", result.Trouble);
    }

    [Fact]
    public async Task A_static_constructor_that_blocks_while_another_thread_needs_it_is_named()
    {
        var result = await _runtime.Try(static _ => Task.WhenAll(Task.Run(Reality.Stuck.ReadSetting), Task.Run(Reality.Stuck.ReadSetting)));
        Assert.Matches(@"static constructor that blocks .*in static Settings \(Stuck.cs, line \d+\)", result.Trouble);
    }

    public void Dispose() => _runtime.Dispose();
}
