using ActorLab.Algorithms.Quorum;
using ActorLab.Cluster;

namespace ActorLab.Specs;

/// <summary>Claim: behind a cut a strict write is refused and a sloppy one is not, and its hint survives a crash and reaches home.</summary>
[Trait("Tier", "CI")]
public sealed class QuorumSpec(ITestOutputHelper output)
{
    private static readonly Ring TwoOfThree = new(NodeId.Range(3), 2);
    private static readonly QuorumLevel Strict = new(Read: 1, Write: 2);

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_sloppy_write_gets_past_a_cut_and_finds_its_way_home()
    {
        Assert.Equal([n1, n2, n3], TwoOfThree.PreferenceList("x"));
        await using var spec = await LabSpec.Start(
            output, new SpecOptions { Scenario = _ => QuorumScenario.Of(TwoOfThree, Strict, repairs: false), Store = StoreKind.Sqlite });
        await Ask(spec[n3], "old", Strict);

        await spec.Isolate(n2);
        Assert.Equal(Outcome.Failed, (await Submit(spec[n1], "refused", Strict, TimeSpan.FromMilliseconds(300))).Outcome);
        Assert.Equal(Set.Of(n1, n3), (await Ask(spec[n1], "new", Strict with { Sloppy = true })).Quorum);
        Assert.Equal("old", (await Ask(spec[n2], null, Strict)).Copy.Value);

        await spec.Crash(n3);
        await spec.Heal();
        await spec.Restart(n3);
        await Patience.AwaitAssert(() => Assert.Equal(("new", null), (ValueOn(spec[n2]), ValueOn(spec[n3]))), TimeSpan.FromSeconds(60));
    }

    private static string? ValueOn(SpecNode node) =>
        Assert.IsType<ReplicaState>(node.Hosted.Role(Replica.RoleName)?.DurableState).Disk.RowOf("x").Copy.Value;

    private static async Task<QuorumReply> Ask(SpecNode node, string? value, QuorumLevel level)
    {
        var result = await Submit(node, value, level, null);
        Assert.True(result.Outcome == Outcome.Ok, result.Reason);
        return Assert.IsType<QuorumReply>(result.Reply);
    }

    private static Task<OperationResult> Submit(SpecNode node, string? value, QuorumLevel level, TimeSpan? limit) =>
        node.Submit(Coordinator.RoleName, number => new Invoke(number, new QuorumCommand("x", value, level), limit), TimeSpan.FromSeconds(40));
}
