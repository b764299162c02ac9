using ActorLab.Agent;
using Akka.Actor;

/// <summary>How the nodes start, what clients ask, and which judge reads the answers.</summary>
public sealed class Views : ClusterApp
{
    public Views()
    {
        Nodes<Page>(3);
        Counter("page",
            add: (node, page, views) => node.Actor<Page>().Ask<Page.Count>(new Page.Add(page, views), node.Limit),
            read: async (node, page) => (await node.Actor<Page>().Ask<Page.Count>(new Page.Get(page), node.Limit)).Views);
    }
}

public sealed class PageTests
{
    [Fact]
    public async Task No_acknowledged_view_is_lost_when_the_journal_fails() =>
        (await LabTest.Run<Views>("--faults", "journal=4s", "--time", "10s")).RequireHolds();

    [Fact]
    public async Task Nor_in_twenty_simulated_storms() =>
        (await LabTest.Simulate<Views>("--faults", "crash,stop,journal,crash.write", "--runs", "20")).RequireHolds();
}
