using ActorLab.Agent;
using Akka.Actor;
using Akka.Cluster;

namespace AkkaTales;

/// <summary>Two nodes ask a third the same questions at the same moment. It always fails, so that there is a story.</summary>
public sealed class Crossing : ClusterApp
{
    public Crossing()
    {
        Nodes<Clerk>(1).WithoutClients();
        Nodes<Clerk>(2);
        Operation("ask", (node, _) => AskAtNextSecond(node.System));
        Finally("it is wrong", (_, _) => Task.FromResult<string?>("It is."));
    }

    private static async Task<int> AskAtNextSecond(ActorSystem system)
    {
        var clerk = system.ActorSelection($"{Cluster.Get(system).State.Leader}/user/clerk");
        await Task.Delay(1_000 - DateTime.UtcNow.Millisecond);
        return await clerk.Ask<int>(new Note("crossing"), TimeSpan.FromSeconds(2));
    }
}
