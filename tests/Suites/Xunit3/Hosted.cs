using Akka.Actor;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace Suite;

public sealed class Echo : ReceiveActor
{
    public Echo() => ReceiveAny(message => Sender.Tell(message));
}

public sealed class Hosted : Akka.Hosting.TestKit.TestKit
{
    [Theory]
    [InlineData(3_000)]
    [InlineData(100)]
    public async Task Answers_within(int millis)
    {
        ActorRegistry.Get<Echo>().Tell("hello", TestActor);
        await ExpectMsgAsync("hello", TimeSpan.FromMilliseconds(millis), cancellationToken: TestContext.Current.CancellationToken);
    }

    [Fact]
    public void Is_skipped() => Assert.Skip("It shows a skip.");

    protected override void ConfigureAkka(AkkaConfigurationBuilder builder, IServiceProvider provider) =>
        builder.WithActors((system, registry) => registry.Register<Echo>(system.ActorOf<Echo>("echo")));
}

public sealed class Site : WebApplicationFactory<Echo>
{
    protected override IHostBuilder CreateHostBuilder() => Host.CreateDefaultBuilder();

    protected override void ConfigureWebHost(IWebHostBuilder builder) => builder
        .UseContentRoot(AppContext.BaseDirectory)
        .Configure(app => app.UseRouting().UseEndpoints(routes => routes.MapGet("/", () => "hello")))
        .ConfigureServices(services => Microsoft.Extensions.DependencyInjection.RoutingServiceCollectionExtensions.AddRouting(services));
}

public sealed class Web(Site site) : IClassFixture<Site>
{
    [Fact]
    public async Task Serves_a_page() =>
        Assert.Equal("hello", await site.CreateClient().GetStringAsync("/", TestContext.Current.CancellationToken));
}
