using System.Diagnostics;
using Akka.Cluster.Tools.Singleton;
using Akka.Event;

namespace Bugs;

/// <summary>A cluster singleton that echoes numbers.</summary>
public sealed class Leader : ReceiveActor
{
    public Leader() => Receive<long>(number => Sender.Tell(number));

    public static void AddTo(AkkaConfigurationBuilder akka) => akka.WithSingleton<Leader>("leader", Props.Create<Leader>());

    public static void AddWithHealthCheck(AkkaConfigurationBuilder akka) =>
        AddTo(akka.WithActors((system, registry) => registry.Register<LeaderHealth>(system.ActorOf<LeaderHealth>("health"))));
}

/// <summary>Keeps the uptimes, in seconds, at which the proxy reported that it had looked for the singleton too long.</summary>
public sealed class LeaderHealth : ReceiveActor
{
    public LeaderHealth()
    {
        var uptime = Stopwatch.StartNew();
        var alerts = new List<long>();
        Context.System.EventStream.Subscribe<ClusterSingletonProxy.IdentifySingletonResult>(Self);
        Receive<ClusterSingletonProxy.IdentifySingletonResult>(search =>
        {
            if (search.Result == ClusterSingletonProxy.IdentifyResult.Timeout)
            {
                alerts.Add((long)uptime.Elapsed.TotalSeconds);
            }
        });
        Receive<Read>(_ => Sender.Tell(new Items([.. alerts])));
    }
}
