using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>Each strategy reaches an order that the uniform one does not, and all keep to what the manual assumes.</summary>
[Collection(nameof(PatchedRuntime))]
[Trait("Tier", "CI")]
public sealed class StrategyTests(PatchedRuntime runtime)
{
    private const int Seeds = 60;

    public static TheoryData<string> All => [.. Enum.GetNames<Strategy>()];

    [Fact]
    public Task Priorities_hold_work_back_for_fifty_steps() => OnlyUnder(Strategy.Priorities, static world => InProcess(world, async () =>
    {
        var other = Task.Run(() => { });
        await Yield(50);
        return !other.IsCompleted;
    }));

    [Theory]
    [InlineData(nameof(Strategy.Stalls))]
    [InlineData(nameof(Strategy.Starve))]
    public Task A_timer_overtakes_work(string name) => OnlyUnder(Enum.Parse<Strategy>(name), static world => InProcess(world, async () =>
    {
        await Yield(100);
        return world.Now.TotalMilliseconds > 100;
    }));

    [Fact]
    public Task A_thread_loses_its_turn_in_its_work() => OnlyUnder(Strategy.Threads, static world => InProcess(world, () =>
    {
        var other = Task.Run(() => { });
        world.MayPreempt(place: 1);
        return Task.FromResult(other.IsCompleted);
    }));

    [Fact]
    public Task A_small_pool_keeps_work_waiting() => OnlyUnder(Strategy.Threads, static world => InProcess(world, async () =>
    {
        await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => Task.Run(() => new ManualResetEventSlim().Wait(10))));
        return world.Now.TotalMilliseconds > 100;
    }));

    [Theory]
    [MemberData(nameof(All))]
    public async Task Polling_ends_and_stalls_take_a_tenth_of_the_time_at_most(string name)
    {
        var results = await Under(Enum.Parse<Strategy>(name), static world => InProcess(world, async () =>
        {
            for (var other = Task.Run(() => { }); !other.IsCompleted;)
            {
                await Task.Yield();
            }

            for (var second = 0; second < 20; second++)
            {
                await Task.Delay(1_000);
                await Yield(50);
            }

            return world.Now.TotalSeconds < (20 / 0.9) + 0.5;
        }));
        Assert.DoesNotContain(false, results);
    }

    private static async Task Yield(int times)
    {
        for (var step = 0; step < times; step++)
        {
            await Task.Yield();
        }
    }

    /// <summary>The lab's own process is never stalled, so the body gets another.</summary>
    private static async Task InProcess(World world, Func<Task<bool>> body)
    {
        var result = new TaskCompletionSource<bool>();
        world.Post(new SimulatedProcess(world, "n1"), async () => result.SetResult(await body()));
        world.Driver.Print!($"{await result.Task}");
    }

    private async Task OnlyUnder(Strategy strategy, Func<World, Task> body)
    {
        var results = await Under(strategy, body);
        Assert.Contains(true, results);
        Assert.Equal(results, await Under(strategy, body));
        Assert.DoesNotContain(true, await Under(Strategy.Uniform, body));
    }

    private async Task<List<bool>> Under(Strategy strategy, Func<World, Task> body)
    {
        var results = new List<bool>();
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var result = await runtime.Try(new Scheduling(strategy, Scheduling.UsualStall), body, seed);
            Assert.True(result.Trouble is null, $"Seed {seed}: {result.Trouble}");
            results.Add(bool.Parse(result.Printed));
        }

        return results;
    }
}
