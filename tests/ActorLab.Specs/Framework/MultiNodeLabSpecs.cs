using System.Collections.Concurrent;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Raft;
using Akka.Actor;

namespace ActorLab.Specs;

/// <summary>The kit itself: what it refuses, and how it fails.</summary>
[Trait("Tier", "CI")]
public sealed class MultiNodeLabSpecs(ITestOutputHelper output)
    : MultiNodeLabSpec(SpecOptions.For(RaftAlgorithm.Value), output)
{
    [Fact(Timeout = LabSpec.Limit)]
    public async Task No_node_passes_a_barrier_that_another_never_enters()
    {
        var passed = new ConcurrentBag<NodeId>();
        var failure = await Assert.ThrowsAsync<SpecFailure>(() => RunOnAllNodesAsync(async () =>
        {
            RunOn(() => Role("nobody"), n2);
            await EnterBarrierAsync("never");
            passed.Add(Myself);
        }));
        Assert.StartsWith("n2: n2 has no role 'nobody'. It has: client, server.", failure.Message, StringComparison.Ordinal);
        Assert.Empty(passed);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public Task What_would_pass_without_testing_anything_fails() => RunOnAllNodesAsync(async () =>
    {
        Assert.Throws<ArgumentException>(() => RunOn(() => { }, n4));
        Assert.Throws<InvalidOperationException>(() => TestConductor.FailJournal(n1));
        await Assert.ThrowsAsync<ArgumentException>(() => TestConductor.IsolateAsync());
        await Fails("There is no property 'Safety'", () => AssertPropertiesAsync("Safety"));
        await Fails(
            "no evidence for Linearizability",
            () => Patience.Within(TimeSpan.FromSeconds(0.1), () => AssertPropertiesAsync("Linearizability")));
        await Fails("no evidence for One Instance", () => Patience.Within(TimeSpan.FromSeconds(0.1), () => AssertOneInstanceAsync()));
        await AssertOneInstanceAsync(allowNone: true);
    });

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(false, 3)]
    [InlineData(true, 1)]
    public async Task A_run_is_repeated_only_while_evidence_is_all_that_it_lacks(bool failsOtherwise, int expectedRuns)
    {
        var runs = 0;
        await Fails("no evidence for Linearizability", () => RunUntilDecidedAsync(async () =>
        {
            RunOn(() => runs++, n1);
            await RunOnAsync(() => Patience.Within(TimeSpan.FromSeconds(0.1), () => AssertPropertiesAsync("Linearizability")), n1);
            RunOn(() => Assert.False(failsOtherwise), n2);
            await EnterBarrierAsync("never");
        }));
        Assert.Equal(expectedRuns, runs);
    }

    [Fact(Timeout = LabSpec.Limit)]
    [Trait("Tier", "Weekly")]
    public Task An_operation_without_a_leader_ends_in_a_failure() => RunOnAllNodesAsync(async () =>
    {
        var (_, followers) = await AwaitLeaderAsync();
        await RunOnAsync(async () =>
        {
            await TestConductor.ExitAsync(Nodes.Remove(Myself));
            Role("client", TimeSpan.FromMilliseconds(200)).Tell(new KvCommand.Get("colour"), TestActor);
            await ExpectMsgAsync<Status.Failure>();
        }, followers[0]);
    });

    private static async Task Fails(string why, Func<Task> step) =>
        Assert.Contains(why, (await Assert.ThrowsAsync<SpecFailure>(step)).Message, StringComparison.Ordinal);
}
