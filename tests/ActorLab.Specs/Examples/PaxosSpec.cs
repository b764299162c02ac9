using ActorLab.Algorithms.Paxos;

namespace ActorLab.Specs.Examples;

/// <summary>One value is chosen, no matter who proposes, and it stays chosen (Lamport, Paxos Made Simple, section 2).</summary>
public sealed class PaxosSpec(ITestOutputHelper output) : MultiNodeLabSpec(SpecOptions.For(PaxosAlgorithm.Value), output)
{
    [Fact(Timeout = LabSpec.Limit)]
    public Task The_value_that_a_majority_chose_survives_a_crash_of_all_nodes() => RunOnAllNodesAsync(async () =>
    {
        await RunOnAsync(async () =>
        {
            await TestConductor.IsolateAsync(n3);
            Assert.Equal("blue", await Propose("blue"));
        }, n1);
        await EnterBarrierAsync("chosen-without-n3");

        await RunOnAsync(async () =>
        {
            await TestConductor.ExitAsync(n1, n2, n3);
            await TestConductor.RecoverAsync();
        }, n1);
        await EnterBarrierAsync("restarted");

        Assert.Equal("blue", await Propose($"the colour of {Myself}"));
        await AssertPropertiesAsync();
    });

    private async Task<string?> Propose(string value)
    {
        Role("client").Tell(new Wish(value), TestActor);
        return (await ExpectMsgAsync<Decision>()).Value;
    }
}
