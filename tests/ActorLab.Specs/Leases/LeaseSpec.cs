using ActorLab.Algorithms.Leases;
using ActorLab.Cluster;

namespace ActorLab.Specs;

/// <summary>Claim: a holder that is cut off loses the lock, and only its token keeps its late write out of the file.</summary>
[Trait("Tier", "CI")]
public sealed class LeaseSpec(ITestOutputHelper output)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(90);

    [Fact(Timeout = LabSpec.Limit)]
    public async Task The_late_write_of_a_former_holder_is_rejected()
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions
        {
            Scenario = names => LeaseScenario.OnNodes(NodeId.Range(names.Count), Map.Of(("lease", 1_500), ("heartbeat", 200)), RaftSpec.Patient),
            Store = StoreKind.Sqlite,
        });
        await spec.Obey(new LinkRule.Drop { Id = "held", From = n2, Message = nameof(LeaseMessage.Write) });
        var late = Update(spec[n2], "old");
        await Patience.AwaitAssert(() => Assert.NotNull((spec[n2].Hosted.Role(LockClient.RoleName)?.DurableState as LockClientState)?.Pending), Limit);

        await spec.Isolate(n2);
        Assert.Equal(Outcome.Ok, (await Update(spec[n3], "new")).Outcome);
        await spec.Obey();
        await spec.Heal();

        Assert.Contains("rejected token", (await late).Reason, StringComparison.Ordinal);
        var file = await spec[n1].Submit(FileServer.RoleName, number => new Invoke(number, new LeaseCommand.Read()), Limit);
        Assert.Equal("new", Assert.IsType<FileDisk>(file.Reply).Content!.Write.Text);
    }

    private static Task<OperationResult> Update(SpecNode node, string text) =>
        node.Submit(LockClient.RoleName, number => new Invoke(number, new LeaseCommand.Acquire(text)), Limit);
}
