using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.BrowserPrograms;

/// <summary>Carries out the commands of <c>bank</c> on the page's nodes.</summary>
internal sealed class BankNodes(Func<LiveCluster> reach) : IBankHost
{
    public IEnumerable<string> Nodes => reach().Nodes.Select(node => node.Name);

    public void Configure(ClusterTuning tuning) => ((ProgramRun)reach().Application).Tuning = tuning;

    public Task Restart(CommandContext c, bool erasesJournal, CancellationToken stopped)
    {
        var cluster = reach();
        _ = cluster.Inject(new([.. cluster.Ids.Select(node => new FaultAction.Reboot(node))]), stopped);
        if (erasesJournal)
        {
            cluster.Stores.Erase();
            cluster.Application.Users.ForgetWrites();
            ((ProgramRun)cluster.Application).Clients!.HasLostHistory = true;
        }

        c.Line("all nodes are starting");
        return Task.CompletedTask;
    }
}
