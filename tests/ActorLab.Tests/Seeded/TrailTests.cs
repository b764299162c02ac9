using System.Text.Json;
using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>The departures of a run are its whole schedule, whichever strategy has made it.</summary>
[Collection(nameof(PatchedRuntime))]
[Trait("Tier", "CI")]
public sealed class TrailTests(PatchedRuntime runtime)
{
    private const int Seeds = 30;

    private static readonly Func<World, Task> Workers = static async world =>
    {
        var order = new List<string>();
        var done = new TaskCompletionSource();
        world.Post(new SimulatedProcess(world, "n1"), async () =>
        {
            await Task.WhenAll(Enumerable.Range(0, 4).Select(worker => Task.Run(async () =>
            {
                for (var step = 0; step < 12; step++)
                {
                    order.Add($"{worker}a");
                    world.MayPreempt(place: 1);
                    order.Add($"{worker}b@{world.Now.Ticks}");
                    await (step % 4 == worker ? Task.Delay(20) : Task.Run(() => Thread.Sleep(step % 2)));
                }
            })));
            done.SetResult();
        });
        await done.Task;
        world.Driver.Print!($"{string.Join(',', order)}|{JsonSerializer.Serialize(world.Trail!.Departures)}");
    };

    public static TheoryData<string> All => [.. Enum.GetNames<Strategy>()];

    [Theory]
    [MemberData(nameof(All))]
    public async Task First_come_order_with_the_departures_of_a_run_repeats_it(string name)
    {
        var (plain, none) = await Run(Scheduling.Uniform with { FirstCome = FirstCome.Plain }, seed: 1);
        Assert.Empty(none);
        var orders = new HashSet<string> { plain };
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var scheduling = new Scheduling(Enum.Parse<Strategy>(name), Scheduling.UsualStall) { HasTrail = true };
            var (order, departures) = await Run(scheduling, seed);
            var (again, _) = await Run(Scheduling.Uniform with { FirstCome = new FirstCome(departures, []) }, seed);
            Assert.True(order == again, $"Seed {seed}:\n{order}\n{again}");
            orders.Add(order);
        }

        Assert.InRange(orders.Count, Seeds / 2, Seeds + 1);
    }

    private async Task<(string Order, Departure[] Departures)> Run(Scheduling scheduling, int seed)
    {
        var result = await runtime.Try(scheduling, Workers, seed);
        Assert.True(result.Trouble is null, $"Seed {seed}: {result.Trouble}");
        var parts = result.Printed.Split('|');
        return (parts[0], JsonSerializer.Deserialize<Departure[]>(parts[1])!);
    }
}
