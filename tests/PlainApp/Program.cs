using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Configuration;

namespace PlainApp;

/// <summary>Starts an actor system from HOCON and waits for a line, as small programs do. Its arguments pick a way to go wrong.</summary>
public sealed class Program
{
    private const string Hocon = """
        akka.actor.provider = cluster
        akka.remote.dot-netty.tcp { hostname = "0.0.0.0", port = 4053 }
        akka.cluster.seed-nodes = ["akka.tcp://plain@seed.invalid:4053"]
        akka.cluster.seed-node-timeout = 1s
        akka.cluster.downing-provider-class = ""
        akka.remote.retry-gate-closed-for = 500ms
        """;

    private static void Main(string[] args)
    {
        if (args is ["exits"])
        {
            Console.WriteLine("usage: plain CONFIG");
            return;
        }

        using var listener = args is ["binds", var port] ? new TcpListener(IPAddress.Loopback, int.Parse(port)) : null;
        listener?.Start();
        using var child = args is ["forks"] ? Process.Start("setsid", "sleep 600") : null;
        var own = ConfigurationFactory.ParseString(args is ["hocon", var text] ? text : "");
        using var system = ActorSystem.Create("plain", own.WithFallback(Hocon));
        Console.WriteLine($"child {child?.Id}");
        _ = Task.Run(() => Console.ReadLine() is null ? system.Terminate() : null);
        system.WhenTerminated.Wait();
    }
}
