#:project App/App.csproj
// The description: which nodes run, what their clients ask, and what is checked.
using ActorLab.Agent;
using Akka.Actor;

public sealed class AppTest : ClusterApp
{
    public AppTest()
    {
        // The generals call each other by name, so no node may be added or replaced.
        Nodes<General>(4).WithEnvironment("TRAITOR", "n4").WithStableIdentity();
        Operation("attack", (node, _) =>
        {
            node.Actor<General>().Tell(new StartBattle());
            return Task.FromResult("sent");
        });

        // The paper's condition IC2. Each loyal lieutenant checks it when he decides.
        Always("loyal lieutenants obey a loyal commander");
    }
}
