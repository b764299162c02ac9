using Akka.Actor;
using Akka.Actor.Dsl;
using Akka.Cluster;

namespace ActorLab.Specs;

/// <summary>What Akka's own multi-node specs rely on: settings for each node, joining by hand, and the implicit sender.</summary>
[Trait("Tier", "CI")]
public sealed class AkkaStyleSpecs(ITestOutputHelper output) : MultiNodeLabSpec(Options, output)
{
    private static SpecOptions Options => new()
    {
        Nodes = 2,
        FormsCluster = false,
        ImplicitSender = true,
        Config = "shop.currency = USD, akka.cluster.roles = [any]",
        NodeConfig = { [n2] = "shop.currency = EUR" },
        ClusterRoles = { [n2] = ["back", "eu-west"] },
    };

    [Fact(Timeout = LabSpec.Limit)]
    public Task Nodes_have_their_own_settings_and_join_when_told() => RunOnAllNodesAsync(async () =>
    {
        Assert.Equal(IsNode(n2) ? "EUR" : "USD", Sys.Settings.Config.GetString("shop.currency"));
        Assert.Empty(Cluster.State.Members);
        await EnterBarrierAsync("apart");

        await AwaitClusterUpAsync(n2, n1);

        var oldestFirst = Cluster.State.Members.Order(Member.AgeOrdering);
        Assert.Equal(["back eu-west", "any"], oldestFirst.Select(member => string.Join(' ', member.Roles.Order())));
        await Kit.EventFilter.Warning("low stock").ExpectOneAsync(() =>
        {
            Akka.Event.LoggingExtensions.Warning(Sys.Log, "low stock");
            return Task.CompletedTask;
        });
    });

    [Fact(Timeout = LabSpec.Limit)]
    public Task Each_script_is_its_own_sender_also_after_a_restart() => RunOnAllNodesAsync(async () =>
    {
        for (var round = 0; round < 2; round++)
        {
            CreateTestProbe();
            await EnterBarrierAsync("ready");
            Sys.ActorSelection(Node(Myself) / "system").Tell(new Identify(round));
            await ExpectMsgAsync<ActorIdentity>(identity => Equals(identity.MessageId, round));
            await EnterBarrierAsync("answered");

            await RunOnAsync(() => TestConductor.ExitAsync(n2), n1);
            await RunOnAsync(() => TestConductor.RestartAsync(n2), n1);
            await EnterBarrierAsync("restarted");
        }
    });

    [Fact(Timeout = LabSpec.Limit)]
    public Task A_function_that_an_actor_runs_knows_its_node() => RunOnAllNodesAsync(async () =>
    {
        Sys.ActorOf((actor, _) => actor.ReceiveAny((_, context) => context.Sender.Tell(Myself))).Tell("who?");
        await ExpectMsgAsync(Myself);
    });

    [Fact(Timeout = LabSpec.Limit)]
    public Task A_wait_ends_with_the_time_of_Within() => RunOnAllNodesAsync(async () =>
    {
        var failure = await Record.ExceptionAsync(() => WithinAsync(TimeSpan.FromMilliseconds(100), () => ExpectMsgAsync("nothing")));
        Assert.Contains("while waiting for a message", failure?.Message, StringComparison.Ordinal);
    });

    [Fact]
    public async Task Settings_for_a_misspelt_node_are_refused()
    {
        var options = new SpecOptions { Nodes = 2, ClusterRoles = { [n3] = ["back"] } };
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => LabSpec.Start(new Xunit.Sdk.TestOutputHelper(), options));
        Assert.Equal("NodeConfig or ClusterRoles names n3, but the nodes of this spec are n1, n2.", refusal.Message);
    }
}
