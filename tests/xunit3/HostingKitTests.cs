using Akka.Actor;
using Akka.Hosting;

/// <summary>For <c>.ci/packages</c>: a test of Akka.Hosting.TestKit, in a project that also has the lab's kit for xunit 3.</summary>
public sealed class HostingKitTests : Akka.Hosting.TestKit.TestKit
{
    [Fact]
    public async Task A_registered_actor_answers()
    {
        ActorRegistry.Get<HostingKitTests>().Tell(new Identify("who"), TestActor);
        await ExpectMsgAsync<ActorIdentity>(cancellationToken: TestContext.Current.CancellationToken);
    }

    protected override void ConfigureAkka(AkkaConfigurationBuilder builder, IServiceProvider provider) =>
        builder.WithActors((system, registry) => registry.Register<HostingKitTests>(system.ActorOf(Props.Empty)));
}
