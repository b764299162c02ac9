using Akka.Cluster;

namespace ActorLab.Specs;

/// <summary>A node with plain actors comes back after the cluster has downed it.</summary>
[Trait("Tier", "Weekly")]
public sealed class RejoinSpecs(ITestOutputHelper output) : MultiNodeLabSpec(Options, output)
{
    private static SpecOptions Options => new()
    {
        Actors = _ => Task.CompletedTask,
        Config = "akka.cluster.min-nr-of-members = 3", // A node stays Joining while another is missing.
    };

    [Fact(Timeout = LabSpec.Limit)]
    public Task A_node_that_restarts_at_once_hears_the_others() => RunOnAllNodesAsync(async () =>
    {
        await RunOnAsync(async () =>
        {
            using var traffic = new CancellationTokenSource();
            var sending = KeepSendingTo(n3, traffic.Token);
            for (var round = 0; round < 3; round++)
            {
                await IsolateAndDown(n3);
                await TestConductor.ExitAsync(n3);
                await TestConductor.HealAsync();
                await TestConductor.RestartAsync(n3);
                await AwaitAssertAsync(async () =>
                {
                    Assert.Equal(3, Cluster.State.Members.Count(member => member.Status == MemberStatus.Up));
                    await Sys.ActorSelection(Node(n3) / "system" / "cluster").ResolveOne(TimeSpan.FromSeconds(1));
                });
            }

            await traffic.CancelAsync();
            await sending;
        }, n1);
    });

    [Fact(Timeout = LabSpec.Limit)]
    public Task Recovery_restarts_a_node_that_was_downed_while_it_joined() => RunOnAllNodesAsync(async () =>
    {
        await RunOnAsync(async () =>
        {
            await TestConductor.ShutdownAsync(n2);
            await TestConductor.ShutdownAsync(n3);
            await TestConductor.RestartAsync(n3);
        }, n1);
        await EnterBarrierAsync("restarted");

        await RunOnAsync(() => AwaitAssertAsync(() => Assert.Equal(MemberStatus.Joining, Cluster.SelfMember.Status)), n3);
        await EnterBarrierAsync("joining");

        await RunOnAsync(async () =>
        {
            await IsolateAndDown(n3);
            await TestConductor.RecoverAsync();
        }, n1);
        await EnterBarrierAsync("recovered");

        Assert.Equal(MemberStatus.Up, Cluster.SelfMember.Status);
    });

    private async Task IsolateAndDown(NodeId node)
    {
        var address = Node(node).Address;
        await TestConductor.IsolateAsync(node);
        Cluster.Down(address);
        await AwaitAssertAsync(() => Assert.DoesNotContain(Cluster.State.Members, member => member.Address == address));
    }

    /// <summary>A message that is sent while a connection to a quarantined address fails makes Akka open one connection too many.</summary>
    private async Task KeepSendingTo(NodeId node, CancellationToken stop)
    {
        var target = Sys.ActorSelection(Node(node) / "user" / "nobody");
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(1));
        while (!stop.IsCancellationRequested && await tick.WaitForNextTickAsync(CancellationToken.None))
        {
            target.Tell("hello");
        }
    }
}
