#:project App/App.csproj
// The description: which nodes run, what their clients ask, and what is checked.
using ActorLab.Agent;
using Akka.Actor;

public sealed class AppTest : ClusterApp
{
    public AppTest()
    {
        // The branches call each other by name, so no node may be added or replaced.
        Nodes<Branch>(3).WithStableIdentity();

        // Money goes round in a circle, ten dollars at a time.
        Operation("transfer", (node, _) =>
        {
            var next = node.Name switch { "n1" => "n2", "n2" => "n3", _ => "n1" };
            node.Actor<Branch>().Tell(new SendMoney(10, next));
            return Task.FromResult("sent");
        });

        // No two calls get the same number, so it can name the snapshot.
        Operation("snapshot", (node, number) =>
        {
            node.Actor<Auditor>().Tell(new TakeSnapshot(number));
            return Task.FromResult("sent");
        });

        // The auditor checks this when all three branches have reported.
        Always("each snapshot adds up to 300");
    }
}
