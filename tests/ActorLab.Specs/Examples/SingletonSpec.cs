using Akka.Actor;
using Akka.Cluster.Tools.Singleton;

namespace ActorLab.Specs.Examples;

/// <summary>A cluster singleton runs on the oldest node, and moves when that node leaves.</summary>
public sealed class SingletonSpec(ITestOutputHelper output)
    : MultiNodeLabSpec(new SpecOptions { NodeNames = [First, Second, Third], Actors = StartSingleton }, output)
{
    private static readonly NodeId First = new("first");
    private static readonly NodeId Second = new("second");
    private static readonly NodeId Third = new("third");

    [Fact(Timeout = LabSpec.Limit)]
    public Task The_second_oldest_node_takes_over() => RunOnAllNodesAsync(async () =>
    {
        await AwaitSingletonOn(First);
        await EnterBarrierAsync("started");

        await RunOnAsync(() => TestConductor.ShutdownAsync(First), Second);
        await EnterBarrierAsync("first-has-left");

        await RunOnAsync(() => AwaitSingletonOn(Second), Second, Third);
    });

    private static Task StartSingleton(ActorSystem system)
    {
        system.ActorOf(ClusterSingletonManager.Props(Props.Create<Locator>(), ClusterSingletonManagerSettings.Create(system)), "locator");
        system.ActorOf(ClusterSingletonProxy.Props("/user/locator", ClusterSingletonProxySettings.Create(system)), "proxy");
        return Task.CompletedTask;
    }

    /// <summary>A message can get lost during a hand-over, so the question is repeated.</summary>
    private Task AwaitSingletonOn(NodeId host) => AwaitAssertAsync(async () =>
    {
        var probe = CreateTestProbe();
        Sys.ActorSelection("/user/proxy").Tell("where are you?", probe);
        await probe.ExpectMsgAsync(Node(host).Address, TimeSpan.FromSeconds(1));
    });

    private sealed class Locator : ReceiveActor
    {
        public Locator() => Receive<string>(_ => Sender.Tell(Akka.Cluster.Cluster.Get(Context.System).SelfAddress));
    }
}
