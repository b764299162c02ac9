using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.ThreePhase;
using ActorLab.Cluster;

namespace ActorLab.Specs;

/// <summary>Claim: a coordinator that crashes blocks nobody, and one that is cut off after the votes splits the decision.</summary>
[Trait("Tier", "CI")]
public sealed class ThreePhaseSpec(ITestOutputHelper output)
{
    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_cut_splits_the_decision_and_a_crash_blocks_nobody()
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions
        {
            Scenario = names => ThreePhaseScenario.OnNodes(new SiteOptions(NodeId.Range(names.Count), TimeSpan.FromMilliseconds(500))),
            Store = StoreKind.Sqlite,
        });

        // Nothing but the first phase passes between n1 and the others.
        await spec.Obey([.. Seq.Of("Prepare", "Decide", "Poll").Select(name => new LinkRule.Drop { Id = name, From = n1, BothWays = true, Message = name })]);
        await TransferUntil(spec, "a", Outcome.Ok);
        await Settle(spec);
        Assert.Equal([98L, 100, 100], Balances(spec, "a"));

        spec[n1].Hosted.CrashAt = new CrashPoint(Site.RoleName, Site.VotesPoint, AfterDisk: false);
        await TransferUntil(spec, "b", Outcome.Unknown);
        await spec.Crash(n1);
        await Settle(spec);

        await spec.Obey();
        await spec.Restart(n1);
        await Settle(spec);
        Assert.Equal([100L, 100, 100], Balances(spec, "b"));
    }

    /// <summary>On a busy machine the votes may be late. Such a transfer aborts everywhere, and is tried again.</summary>
    private static async Task TransferUntil(LabSpec spec, string account, Outcome expected)
    {
        var transfer = new CommitCommand.Transfer(new Account(account, n1), [new Account(account, n2), new Account(account, n3)], 1);
        var outcome = Outcome.Failed;
        for (var attempt = 0; attempt < 40 && outcome == Outcome.Failed; attempt++)
        {
            outcome = (await spec[n1].Submit(Site.RoleName, number => new Invoke(number, transfer), TimeSpan.FromSeconds(30))).Outcome;
        }

        Assert.Equal(expected, outcome);
    }

    private static SiteDisk? DiskOf(SpecNode node) => (node.Hosted.Role(Site.RoleName)?.DurableState as SiteState)?.Disk;

    private static IEnumerable<long> Balances(LabSpec spec, string account) => spec.Names.Select(name => DiskOf(spec[name])!.Balances[account]);

    private static Task Settle(LabSpec spec) => Patience.AwaitAssert(() => Assert.All(spec.Nodes, node => Assert.Equal(0, DiskOf(node)?.Open.Count)));
}
