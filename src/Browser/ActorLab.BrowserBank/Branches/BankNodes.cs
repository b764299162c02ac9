using ActorLab.BankCommands;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.BrowserBank;

/// <summary>Carries out the commands of <c>bank</c> on the page's nodes.</summary>
internal sealed class BankNodes(Func<LiveCluster> reach) : IBankHost
{
    public IEnumerable<string> Nodes => reach().Nodes.Select(node => node.Name);

    public string Asked(string? node) => reach().Asked(node).Name;

    public Task<long?> Ask(string node, BankRequest request, TimeSpan limit, CancellationToken stopped)
    {
        var cluster = reach();
        var bank = BranchRun.Of(cluster);
        return bank.BranchOf(cluster[node]) is null
            ? throw new CommandFailed($"The branch on {node} is not open yet.")
            : bank.Customers.Ask(cluster[node], request, limit);
    }

    public void Configure(ClusterTuning tuning) => BranchRun.Of(reach()).Tuning = tuning;

    public Task Restart(CommandContext c, bool erasesJournal, CancellationToken stopped)
    {
        var cluster = reach();
        _ = cluster.Inject(new([.. cluster.Ids.Select(node => new FaultAction.Reboot(node))]), stopped);
        if (erasesJournal)
        {
            cluster.Stores.Erase();
            cluster.Application.Users.ForgetWrites();
        }

        c.Line("all nodes are starting");
        return Task.CompletedTask;
    }
}
