using System.Net.Sockets;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;

// A cluster with one singleton, which starts on n1. The argument picks a mistake.
var mistake = args.FirstOrDefault();
var isOldest = Environment.GetEnvironmentVariable("ACTORLAB_NODE") == "n1";
if (mistake == "stale-lock")
{
    if (File.Exists("app.lock"))
    {
        return 3;
    }

    File.WriteAllText("app.lock", "");
}

var role = Environment.GetEnvironmentVariable("ACTORLAB_NODE") is "n1" or "n2" ? "east" : "west";
var own = mistake == "none-but-roles" ? $"akka.cluster {{ roles = [{role}], singleton.role = {role} }}" : "";
own += mistake != "shares-threads" ? "" : """
    akka.actor.default-dispatcher { executor = fork-join-executor, fork-join-executor { parallelism-min = 1, parallelism-max = 1 } }
    """;
var system = ActorSystem.Create("app", ConfigurationFactory.ParseString(own).WithFallback("""
    akka.actor.provider = cluster
    akka.cluster.split-brain-resolver.stable-after = 6s
    akka.cluster.seed-node-timeout = 2s
    akka.remote.retry-gate-closed-for = 1s
    """).WithFallback(ClusterSingleton.DefaultConfig()));
var cluster = Cluster.Get(system);
var settings = ClusterSingletonManagerSettings.Create(system);
system.ActorOf(ClusterSingletonManager.Props(Props.Create<Worker>(), PoisonPill.Instance, settings), "leader");
if (mistake == "needs-server")
{
    await Task.Delay(TimeSpan.FromSeconds(15));
    using var cache = new TcpClient("cache.example", 6379);
}

while (isOldest && cluster.State.Unreachable.IsEmpty && !system.WhenTerminated.IsCompleted)
{
    await Task.Delay(200);
}

Action report = () => Thread.Sleep(TimeSpan.FromSeconds(30));
switch (isOldest ? mistake : null)
{
    case "blocks-scheduler":
        system.Scheduler.Advanced.ScheduleOnce(TimeSpan.Zero, report);
        break;
    case "shares-threads":
        system.ActorOf(Props.Create<Worker>()).Tell(report);
        break;
    case "stops-resolver":
        system.ActorSelection("/system/cluster/core/daemon/downingProvider").Tell(PoisonPill.Instance);
        break;
    default:
        break;
}

await system.WhenTerminated;
return 0;

internal sealed class Worker : ReceiveActor
{
    public Worker() => Receive<Action>(work => work());
}
