using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorLab.Specs.Examples;

/// <summary>An application's own Akka.Hosting code starts the nodes. Its singleton gets a service, and runs on a back end.</summary>
[Trait("Tier", "CI")]
public sealed class HostingSpec(ITestOutputHelper output) : MultiNodeLabSpec(Options, output)
{
    private static SpecOptions Options => new()
    {
        ClusterRoles = { [n1] = ["front"], [n2] = ["back"], [n3] = ["back"] },
        ConfigureHost = (host, node) => host.Services.AddSingleton(new Desk(node.Name)),
        ConfigureAkka = (akka, _) => AddPricing(akka),
    };

    [Fact(Timeout = LabSpec.Limit)]
    public Task The_other_back_end_takes_over_after_a_crash() => RunOnAllNodesAsync(async () =>
    {
        await AwaitAnswerFrom(n2);
        await EnterBarrierAsync("started");

        await RunOnAsync(() => TestConductor.ExitAsync(n2), n1);
        await EnterBarrierAsync("crashed");

        await RunOnAsync(() => AwaitAnswerFrom(n3), n1, n3);
    });

    /// <summary>In a real project, <c>Program.cs</c> calls this too. The spec replaces the address and the seed nodes.</summary>
    private static AkkaConfigurationBuilder AddPricing(AkkaConfigurationBuilder akka) => akka
        .WithRemoting("localhost", 4053)
        .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://shop@localhost:4053"] })
        .WithSingleton<Pricing>("pricing", (_, _, resolver) => resolver.Props<Pricing>(), new ClusterSingletonOptions { Role = "back" });

    private Task AwaitAnswerFrom(NodeId host) => AwaitAssertAsync(
        async () => Assert.Equal(host.Name, await ActorRegistry.Get<Pricing>().Ask<string>("which desk?", TimeSpan.FromSeconds(1))),
        TimeSpan.FromMinutes(1));

    private sealed record Desk(string Name);

    private sealed class Pricing : ReceiveActor
    {
        public Pricing(Desk desk) => Receive<string>(_ => Sender.Tell(desk.Name));
    }
}
