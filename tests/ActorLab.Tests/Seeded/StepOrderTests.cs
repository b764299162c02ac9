using System.Security.Cryptography;
using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>The seed decides the order of steps and every random number, and nothing else does.</summary>
[Collection(nameof(PatchedRuntime))]
public sealed class StepOrderTests(PatchedRuntime runtime)
{
    [Fact]
    public async Task The_seed_decides_the_order_of_ready_work()
    {
        await DependsOnlyOnSeed(static world =>
            Task.WhenAll(Enumerable.Range(0, 20).Select(number => Task.Run(() => world.Driver.Print!($"{number}")))));
    }

    [Fact]
    public async Task The_seed_decides_random_numbers()
    {
        await DependsOnlyOnSeed(static world => Task.Run(() => world.Driver.Print!($"{Guid.NewGuid()}")));
        await DependsOnlyOnSeed(static world => Task.Run(() => world.Driver.Print!($"{Random.Shared.NextInt64()}")));
        await DependsOnlyOnSeed(static world => Task.Run(() => world.Driver.Print!(RandomNumberGenerator.GetHexString(16))));
        await DependsOnlyOnSeed(static world => Task.Run(() => world.Driver.Print!($"{new object().GetHashCode()}")));
    }

    [Fact]
    public async Task The_hash_tells_runs_with_different_steps_apart()
    {
        var early = await runtime.Run(static _ => Task.Delay(1));
        var late = await runtime.Run(static _ => Task.Delay(2));
        Assert.NotEqual(early.Hash, late.Hash);
    }

    [Fact]
    public Task The_seed_decides_the_turns_of_threads() => DependsOnlyOnSeed(static world => Task.WhenAll(
        Enumerable.Range(0, 20).Select(number => Task.Factory.StartNew(
            () => world.Driver.Print!($"{number}"), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default))));

    private async Task DependsOnlyOnSeed(Func<World, Task> body)
    {
        var first = await runtime.Run(body, seed: 1);
        var other = await runtime.Run(body, seed: 2);
        Assert.Equal(first, await runtime.Run(body, seed: 1));
        Assert.NotEqual(first.Printed, other.Printed);
    }
}
