using Akka.Actor;
using static ActorLab.Testing.Names;

// Clusters that run at the same time starve each other's failure detectors.
[assembly: CollectionBehavior(CollectionBehavior.CollectionPerAssembly)]

/// <summary>Three nodes in this process. Each runs the whole script. The spec gives them addresses and an empty database.</summary>
public sealed class PageSpec(ITestOutputHelper output)
    : MultiNodeLabSpec(new SpecOptions { ConfigureAkka = (akka, _) => akka.WithPages("Data Source=journal.db") }, output)
{
    [Fact(Timeout = LabSpec.Limit)]
    public Task Views_survive_a_node_that_crashes() => RunOnAllNodesAsync(async () =>
    {
        var pages = ActorRegistry.Get<Page>();
        pages.Tell(new Page.Add("home", 1), TestActor);
        await ExpectMsgAsync<Page.Count>();
        await EnterBarrierAsync("viewed");

        await RunOnAsync(() => TestConductor.ExitAsync(n1), n2);
        await EnterBarrierAsync("crashed");

        await RunOnAsync(() => AwaitAssertAsync(
            async () => Assert.Equal(new Page.Count(3), await pages.Ask<Page.Count>(new Page.Get("home"), TimeSpan.FromSeconds(1))),
            TimeSpan.FromMinutes(1)), n2, n3);
    });
}
