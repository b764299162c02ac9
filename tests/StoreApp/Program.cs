using System.Net.Sockets;
using ActorLab.Agent;
using Akka.Actor;
using Akka.Cluster;

namespace StoreApp;

/// <summary>It throws if a store does not give back what was written. Its arguments pick what else it does.</summary>
public sealed class Program : ClusterApp
{
    public const string Clustered = """
        akka.actor.provider = cluster
        akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 4053 }
        akka.cluster.seed-node-timeout = 1s
        akka.remote.retry-gate-closed-for = 500ms

        """;

    /// <summary>Each node writes its own entities and reads everybody's, so the set holds only if the nodes share one journal.</summary>
    public Program()
    {
        Nodes<Program>(2);
        Set("numbers",
            add: async (node, key, number) => (await node.Http.PostAsync($"{key}/{number}", null)).EnsureSuccessStatusCode(),
            read: async (node, key) => (await node.Http.GetFromJsonAsync<long[]>(key))!);
    }

    private static async Task Main(string[] args)
    {
        if (args is ["durable"])
        {
            await Durable.Run();
            return;
        }

        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel => kestrel.ListenLocalhost(7443, one => one.UseHttps()));
        var web = builder.Build();
        var system = ActorSystem.Create("stores", Clustered + Ways.Foreign + Ways.Unused);
        web.MapPost("/{key}/{number}", (string key, long number) => Diary.Write(system, $"{key}-{number}", new Entry(key, number)));
        web.MapGet("/{key}", (string key) => TagQuery.Read(system, key));
        await (args switch
        {
            ["stores"] => Ways.All(),
            ["systems"] => MoreSystems(),
            ["connects", var port] => Connect(int.Parse(port)),
            ["early"] => Ways.Before_the_guard(),
            _ => Task.CompletedTask,
        });
        await web.RunAsync();
    }

    /// <summary>A further member of the same cluster, a cluster of its own, and remoting alone.</summary>
    private static async Task MoreSystems()
    {
        var member = Cluster.Get(ActorSystem.Create("stores", Clustered));
        var apart = Cluster.Get(ActorSystem.Create("apart", Clustered));
        ActorSystem.Create("client", $"{Clustered}akka.actor.provider = remote");
        while (member.State.Members.Count != 4 || apart.State.Members.Count != 2)
        {
            await Task.Delay(100);
        }
    }

    private static async Task Connect(int port)
    {
        using var client = new TcpClient();
        await client.ConnectAsync("localhost", port).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
