using Akka.DistributedData;

namespace ActorLab.Specs.Examples;

/// <summary>A CRDT takes updates on both sides of a partition, and its replicas converge afterwards.</summary>
public sealed class ReplicatedCounterSpec(ITestOutputHelper output) : MultiNodeLabSpec(new SpecOptions { Nodes = 3 }, output)
{
    private static readonly GCounterKey Likes = new("likes");

    [Fact(Timeout = LabSpec.Limit)]
    public Task Both_sides_of_a_partition_count_and_no_count_is_lost() => RunOnAllNodesAsync(async () =>
    {
        var replicator = DistributedData.Get(Sys).Replicator;
        await RunOnAsync(() => TestConductor.IsolateAsync(n3), n1);
        await EnterBarrierAsync("partitioned");

        var self = Cluster.SelfUniqueAddress;
        replicator.Tell(Dsl.Update(Likes, GCounter.Empty, WriteLocal.Instance, likes => likes.Increment(self)), TestActor);
        await ExpectMsgAsync<UpdateSuccess>();
        await RunOnAsync(() => AwaitLikes(2), n1, n2);
        await EnterBarrierAsync("counted");

        await RunOnAsync(async () =>
        {
            await AwaitLikes(1);
            await TestConductor.HealAsync();
        }, n3);
        await AwaitLikes(3);

        Task AwaitLikes(ulong count) => AwaitAssertAsync(async () =>
        {
            replicator.Tell(Dsl.Get(Likes, ReadLocal.Instance), TestActor);
            Assert.Equal(count, (await ExpectMsgAsync<GetSuccess>()).Get(Likes).Value);
        });
    });
}
