using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Raft;

namespace ActorLab.Specs.Examples;

/// <summary>A majority replaces a leader that it cannot reach, and the old leader catches up (Raft, sections 5.2 and 5.3).</summary>
public sealed class RaftFailoverSpec(ITestOutputHelper output) : MultiNodeLabSpec(SpecOptions.For(RaftAlgorithm.Value), output)
{
    [Fact(Timeout = LabSpec.Limit)]
    public Task Every_node_reads_what_the_new_leader_wrote() => RunOnAllNodesAsync(async () =>
    {
        var (oldLeader, followers) = await AwaitLeaderAsync();
        await RunOnAsync(() => TestConductor.IsolateAsync(oldLeader), n1);

        var (newLeader, _) = await AwaitLeaderAsync(followers);
        await RunOnAsync(async () =>
        {
            Role("client").Tell(new KvCommand.Put("colour", "blue"), TestActor);
            await ExpectMsgAsync<KvReply.Done>();
            await TestConductor.HealAsync();
        }, newLeader);
        await EnterBarrierAsync("written");

        Role("client").Tell(new KvCommand.Get("colour"), TestActor);
        await ExpectMsgAsync(new KvReply.Found("blue"));
        await AssertPropertiesAsync("Election Safety", "Linearizability");
    });
}
