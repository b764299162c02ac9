#:project App/App.csproj
// The description: which nodes run, what their clients ask, and what is checked.
using ActorLab.Agent;
using Akka.Actor;
using Jobs;

public sealed class AppTest : ClusterApp
{
    public AppTest()
    {
        Nodes<Supervisor>(1);
        Operation("done", (node, _) => node.Actor<Supervisor>().Ask<int>(new GetDone(), node.Limit));
    }
}
