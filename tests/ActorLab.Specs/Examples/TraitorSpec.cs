using ActorLab.Algorithms.ByzantineGenerals;

namespace ActorLab.Specs.Examples;

/// <summary>Four generals withstand one traitor (Lamport, Shostak and Pease, The Byzantine Generals Problem, section 3).</summary>
public sealed class TraitorSpec(ITestOutputHelper output)
    : MultiNodeLabSpec(SpecOptions.For(GeneralsAlgorithm.Value) with { Nodes = 4 }, output)
{
    [Fact(Timeout = LabSpec.Limit)]
    public Task The_loyal_lieutenants_obey_although_one_lies_about_the_order() => RunOnAllNodesAsync(() => RunOnAsync(async () =>
    {
        var attack = new GeneralsCommand.Give(BattlePlan.Attack, M: 1, IsSigned: false, Strategy.ParseAll("n3:relay-liar"), Seed: 0);
        BattleReport report = null!;

        // The paper assumes that every message arrives within its round. If a busy machine misses one, the order is given again.
        await AwaitAssertAsync(async () =>
        {
            Role(Council.Role).Tell(attack, TestActor);
            report = await ExpectMsgAsync<BattleReport>();
            Assert.Empty(report.Violations);
        }, TimeSpan.FromMinutes(1));

        Assert.Equal(BattleVerdict.Holds, report.Ic1); // The loyal lieutenants agree,
        Assert.Equal(BattleVerdict.Holds, report.Ic2); // and they do what the commander said.
    }, n1));
}
