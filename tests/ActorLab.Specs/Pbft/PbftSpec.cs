using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Pbft;

namespace ActorLab.Specs;

/// <summary>Claim: four replicas serve correctly with a traitor among them, and a replica that was cut off past a checkpoint catches up.</summary>
[Trait("Tier", "CI")]
public sealed class PbftSpec(ITestOutputHelper output)
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(60);

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_traitor_and_a_cut_do_not_split_the_store()
    {
        await using var spec = await LabSpec.Start(
            output, new SpecOptions { Nodes = 4, Scenario = nodes => PbftScenario.Of(new PbftGroup(nodes, 1) { Period = 2 }) });
        await Turn(spec[n1], "two-faced");
        await Append(spec[n2], "a", 1);

        await Turn(spec[n1], "lie-to-clients");
        await spec.Isolate(n4);
        await Append(spec[n2], "b", 2);
        await Append(spec[n3], "c", 3);

        // From here on nothing commits without n4.
        await Turn(spec[n1], "wrong-digest");
        await spec.Heal();
        await Append(spec[n4], "d", 4);
        await Patience.AwaitAssert(
            () => Assert.All(Set.Of(n2, n3, n4), node =>
            {
                var replica = Assert.IsType<ReplicaState>(spec[node].Hosted.Role(PbftGroup.ReplicaRole)?.DurableState);
                Assert.Equal(("abcd", true), (replica.Service.Machine.Values.Find("k"), replica.View > 0));
            }),
            Long);
    }

    private static Task<object?> Turn(SpecNode node, string strategy) => Ask(node, PbftGroup.ReplicaRole, new Betray(Map.Of((n1, strategy))));

    private static async Task Append(SpecNode node, string text, int length) =>
        Assert.Equal(new KvReply.Appended(length), await Ask(node, PbftGroup.ClientRole, new KvCommand.Append("k", text)));

    private static async Task<object?> Ask(SpecNode node, string role, object command)
    {
        var result = await node.Submit(role, number => new Invoke(number, command, Long), Long);
        Assert.True(result.Outcome == Outcome.Ok, result.Reason);
        return result.Reply;
    }
}
