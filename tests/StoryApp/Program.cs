using ActorLab.Agent;
using Akka.Actor;
using Npgsql;

namespace AkkaTales;

/// <summary>Its argument picks what it needs at its start. Its namespace begins like Akka's, as those of many samples do.</summary>
public static class Program
{
    private const string Clustered = """
        akka.actor.provider = cluster
        akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 4053 }
        akka.cluster.seed-node-timeout = 1s
        """;

    private static async Task<int> Main(string[] args)
    {
        if (args is ["database"])
        {
            await using var source = NpgsqlDataSource.Create("Host=db.example;Username=shop;Password=PLANTEDinCode");
            await source.CreateCommand("select from orders").ExecuteNonQueryAsync();
        }

        try
        {
            if (args is ["setting"] && WebApplication.CreateSlimBuilder().Configuration["Mail:Sender"] is null)
            {
                throw new InvalidOperationException($"No sender for {Spiller.Key}.");
            }
        }
        catch (InvalidOperationException e)
        {
            Console.WriteLine(e);
            return 1;
        }

        var system = ActorSystem.Create("tales", Clustered);
        Tour.SetUp(system);
        await system.WhenTerminated;
        return 0;
    }
}

/// <summary>Always fails, so that there is a story.</summary>
public sealed class Routes : ClusterApp
{
    public Routes()
    {
        Nodes<Clerk>(1);
        Nodes<Clerk>(1).WithoutClients();
        Operation("tour", (node, _) => Tour.Once(node.System));
        Finally("it is wrong", (_, _) => Task.FromResult<string?>("It is."));
    }
}

/// <summary>Always fails, after notes have gone through routers that were already running.</summary>
public sealed class Routers : ClusterApp
{
    public Routers()
    {
        Nodes<Clerk>(1);
        Operation("tour", (node, _) => Tour.RunningRouters(node.System));
        Finally("it is wrong", (_, _) => Task.FromResult<string?>("It is."));
    }
}

/// <summary>Always fails, with its secrets everywhere.</summary>
public sealed class Spills : ClusterApp
{
    public Spills()
    {
        Nodes<Clerk>(1).WithEnvironment("DB_PASS", Spiller.OfDescription);
        Operation("spill", (node, _) => Spiller.Spill(node.System));
        Finally("it is wrong", (_, _) => Task.FromResult<string?>($"It has {Spiller.Key}."));
    }
}
