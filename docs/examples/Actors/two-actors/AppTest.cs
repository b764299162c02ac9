#:project App/App.csproj
// The description: which nodes run, what their clients ask, and what is checked.
using ActorLab.Agent;
using Akka.Actor;
using PingPong;

public sealed class AppTest : ClusterApp
{
    public AppTest()
    {
        Nodes<Ponger>(2);
        Operation("ping", (node, _) => node.Actor<Ponger>().Ask<Pong>(new Ping(0), node.Limit));
    }
}
