using Akka.Actor;
using Akka.Cluster.Tools.Singleton;

namespace ActorLab.Specs;

[Trait("Tier", "CI")]
public sealed class SingletonRoleSpecs(ITestOutputHelper output) : MultiNodeLabSpec(Options, output)
{
    private static SpecOptions Options => new()
    {
        Nodes = 2,
        ClusterRoles = { [n1] = ["east"], [n2] = ["west"] },
        Actors = _ => Task.CompletedTask,
    };

    [Fact(Timeout = LabSpec.Limit)]
    public Task Each_cluster_role_may_have_a_singleton_of_the_same_name() => RunOnAllNodesAsync(async () =>
    {
        var settings = ClusterSingletonManagerSettings.Create(Sys).WithRole(Cluster.SelfRoles.Single());
        Sys.ActorOf(ClusterSingletonManager.Props(Props.Create<Planner>(TestActor), PoisonPill.Instance, settings), "planner");
        await ExpectMsgAsync<string>();
        await EnterBarrierAsync("started");

        await AssertOneInstanceAsync();
        await EnterBarrierAsync("checked");
    });

    private sealed class Planner : ReceiveActor
    {
        public Planner(IActorRef listener) => listener.Tell("started");
    }
}
