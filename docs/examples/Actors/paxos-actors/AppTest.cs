#:project App/App.csproj
// The description: which nodes run, what their clients ask, and what is checked.
using ActorLab.Agent;
using Akka.Actor;

public sealed class AppTest : ClusterApp
{
    public AppTest()
    {
        // A majority is two of the same three acceptors, so no node may be added or replaced.
        Nodes<Acceptor>(3).WithStableIdentity();
        Operation("propose", (node, _) =>
        {
            node.Actor<Proposer>().Tell(new Propose());
            return Task.FromResult("sent");
        });

        // Agreement. Each learner checks it whenever a ballot gets a majority.
        Always("only one value is chosen");
    }
}
