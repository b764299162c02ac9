using Akka.Actor;
using Akka.Cluster;

// A member of a cluster whose background service throws. Only a program with Akka.NET can run on processes.
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddSingleton(ActorSystem.Create("app", "akka.actor.provider = cluster")).AddHostedService<Sweeper>();
builder.Build().Run();

public sealed class Sweeper(ActorSystem system) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var isUp = new TaskCompletionSource();
        Cluster.Get(system).RegisterOnMemberUp(isUp.SetResult);
        await isUp.Task;
        await Task.Delay(10_000, stoppingToken);
        throw new InvalidOperationException("The broom is gone.");
    }
}
