using System.Collections.Concurrent;
using Akka;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Discovery;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorLab.Specs;

/// <summary>An application in a spec starts and ends as its process would.</summary>
[Trait("Tier", "CI")]
public sealed class HostedLifeSpecs(ITestOutputHelper output)
{
    private readonly ConcurrentQueue<string> _farewells = [];

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_leave_and_a_downing_stop_the_services_and_a_crash_does_not()
    {
        await new Endings(new SpecOptions { Nodes = 4, ConfigureHost = AddShop }, output).Run();

        Assert.Equal(["n2 service", "n2 task", "n3 service", "n3 task"], _farewells.Order());
        Assert.Equal(0, Environment.ExitCode);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task An_application_that_cannot_start_fails_the_spec_with_its_own_exception()
    {
        var options = new SpecOptions
        {
            Nodes = 2,
            ConfigureAkka = (akka, _) => akka.WithActors((system, _) => system.ActorOf(Props.Empty, "no/name")),
        };
        await Assert.ThrowsAsync<InvalidActorNameException>(() => LabSpec.Start(output, options));
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task Discovery_is_not_started_but_other_extensions_are()
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions
        {
            Nodes = 1,
            ConfigureAkka = (akka, _) => akka.WithExtensions(typeof(DiscoveryProvider), typeof(DistributedPubSubExtensionProvider)),
        });
        Assert.False(spec[n1].System.HasExtension<Discovery>());
        Assert.True(spec[n1].System.HasExtension<DistributedPubSub>());
    }

    /// <summary>It calls <c>AddAkka</c> itself, and its start waits for the cluster.</summary>
    private void AddShop(IHostApplicationBuilder host, NodeId node) => host.Services
        .AddAkka("shop", akka => akka.WithRemoting("localhost", 4053).WithClustering().AddStartup((system, _) =>
        {
            CoordinatedShutdown.Get(system).AddTask(CoordinatedShutdown.PhaseServiceStop, "farewell", () =>
            {
                _farewells.Enqueue($"{node} task");
                return Task.FromResult(Done.Instance);
            });
            var isUp = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            Akka.Cluster.Cluster.Get(system).RegisterOnMemberUp(isUp.SetResult);
            return isUp.Task;
        }))
        .AddHostedService(_ => new Service(() => _farewells.Enqueue($"{node} service")));

    private sealed class Service(Action onStop) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.Run(onStop, CancellationToken.None);
    }

    private sealed class Endings(SpecOptions options, ITestOutputHelper output) : MultiNodeLabSpec(options, output)
    {
        public Task Run() => RunOnAllNodesAsync(() => RunOnAsync(async () =>
        {
            Assert.Equal("shop", Sys.Name);
            Assert.Equal(n1, ServiceProvider.GetRequiredService<NodeId>());

            await TestConductor.ShutdownAsync(n2);
            await AwaitMembersUpAsync(3);

            Cluster.Down(GetAddress(n3));
            await AwaitConditionAsync(() => !TestConductor.IsUp(n3), TimeSpan.FromMinutes(1));
            await AwaitMembersUpAsync(2);

            await TestConductor.ExitAsync(n4);
            await AwaitAssertAsync(() => Assert.Equal(MemberStatus.Up, Assert.Single(Cluster.State.Unreachable).Status));
        }, n1));
    }
}
