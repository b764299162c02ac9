using ActorLab.Algorithms.ChandyLamport;

namespace ActorLab.Specs.Examples;

/// <summary>A snapshot of a running bank has all its money, also what is between two accounts (Chandy and Lamport 1985).</summary>
public sealed class GlobalSnapshotSpec(ITestOutputHelper output) : MultiNodeLabSpec(SpecOptions.For(SnapshotAlgorithm.Value), output)
{
    [Fact(Timeout = LabSpec.Limit)]
    public Task A_snapshot_counts_the_money_in_flight() => RunOnAllNodesAsync(async () =>
    {
        var atRest = await TakeSnapshot();
        await EnterBarrierAsync("counted");

        Role(Account.RoleName).Tell(new BankCommand.Load(100), TestActor);
        await ExpectMsgAsync<object>();
        await EnterBarrierAsync("money-moves");

        var moving = atRest;
        await AwaitAssertAsync(async () =>
        {
            moving = await TakeSnapshot();
            Assert.True(moving.InFlight > 0, "No money was in flight, so this snapshot proves nothing.");
        });
        Assert.Equal(atRest.Total, moving.Total);
    });

    private Task<GlobalSnapshot> TakeSnapshot()
    {
        Role(Account.RoleName).Tell(new BankCommand.Take(), TestActor);
        return ExpectMsgAsync<GlobalSnapshot>();
    }
}
