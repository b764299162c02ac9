#:project Worker/Worker.csproj
using ActorLab.Agent;

public sealed class Sweeping : ClusterApp
{
    public Sweeping()
    {
        Nodes<Sweeper>(2);
        Operation("nothing", (_, number) => Task.FromResult(number));
        Finally("Nothing", (_, _) => Task.FromResult<string?>(null));
    }
}
