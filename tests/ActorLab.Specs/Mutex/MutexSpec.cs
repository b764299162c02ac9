using ActorLab.Algorithms.Mutex;
using ActorLab.Cluster;

namespace ActorLab.Specs;

/// <summary>Claim: no increment is lost and none is stuck when the node inside crashes while the others are asking.</summary>
public sealed class MutexSpec(ITestOutputHelper output)
{
    [Fact(Timeout = LabSpec.Limit)]
    public Task Lamport_waits_for_a_node_that_crashed_inside() => Run(LamportScenario.Variant);

    [Fact(Timeout = LabSpec.Limit)]
    [Trait("Tier", "CI")]
    public Task Maekawa_waits_for_a_node_that_crashed_inside() => Run(MaekawaScenario.Variant);

    private static async Task<object?> Ask(SpecNode node, string role, MutexCommand command)
    {
        var result = await node.Submit(role, number => new Invoke(number, command), TimeSpan.FromSeconds(90));
        Assert.True(result.Outcome == Outcome.Ok, result.Reason);
        return result.Reply;
    }

    private async Task Run(MutexVariant variant)
    {
        await using var spec = await LabSpec.Start(
            output, new SpecOptions { Scenario = names => variant.OnNodes(NodeId.Range(names.Count)), Store = StoreKind.Sqlite });
        await Ask(spec[n3], MutexProcess.RoleName, new MutexCommand.Enter());
        var batch = Ask(spec[n1], Counter.RoleName, new MutexCommand.Increment(3, 4, IsGuarded: true));
        await spec.Crash(n3);
        await spec.Restart(n3);
        Assert.Equal(new Tally(0, 0, 0), await Ask(spec[n1], Counter.RoleName, new MutexCommand.Show()));

        await Ask(spec[n3], MutexProcess.RoleName, new MutexCommand.Leave());
        Assert.Equal(new Tally(0, 12, 12), await batch);
    }
}
