using static ActorLab.Testing.Names;

namespace Own.Algorithm1.Tests;

/// <summary>Three Akka.NET nodes in this process, connected over loopback.</summary>
public sealed class LockSpec(ITestOutputHelper output)
{
    [Fact(Timeout = LabSpec.Limit)]
    public async Task Two_clients_that_ask_together_both_get_their_turn()
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions { Nodes = 3, Scenario = _ => LockScenario.Family.With() });

        await spec.RunOn([n2, n3], async node =>
        {
            await node.Barrier("ready");
            var result = await node.Submit("client", number => new Invoke(number, new Take()), Patience.Usual);
            Assert.Equal(Outcome.Ok, result.Outcome);
        });

        var server = spec[n1].Hosted.Role("server")!;
        await Patience.AwaitAssert(() => Assert.Empty(((ServerState)server.DurableState!).Disk.Queue));
    }

    /// <summary>Here each node is a process. With <c>--faults all</c> the lock does not recover, because nobody repeats a lost message.</summary>
    [Fact]
    public async Task The_lock_survives_late_messages_on_real_processes() =>
        (await LabTest.Run(typeof(LockAlgorithm), "mylock", "--faults", "slow,delay", "--clients", "2", "--time", "5s")).RequireHolds();
}
