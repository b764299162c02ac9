using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>Sends the console's operations with the page's clients, and checks their whole history.</summary>
/// <param name="reach">Brings the run to the moment at which a command is typed.</param>
internal sealed class TabOperations(Func<LiveCluster> reach) : IOperationHost
{
    private const string Summary = "Ends all faults, restarts the nodes that are down, and checks the history as lab simulate does.";

    public Command Finish => FaultSyntax.Of("client finish", Summary) with { Handler = (c, _) => Check(c) };

    private DescribedClients Clients => ((ProgramRun)reach().Application).Clients!;

    public string Asked(string? node)
    {
        var clients = Clients;
        var serving = clients.Nodes.Ids.Where(clients.Nodes.Serves).Where(clients.HasClientsOn).Select(id => id.Name);
        var asked = reach().Asked(node ?? serving.FirstOrDefault()).Name;
        return clients.HasClientsOn(new NodeId(asked)) ? asked : throw new CommandFailed($"{asked} has no clients.");
    }

    public async Task<HistoryOperation> Send(Func<AppWorkload, Call> make, TimeSpan limit, CancellationToken cancellationToken)
    {
        var clients = Clients;
        await clients.Begun.WaitAsync(limit, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        RequireSending(clients);
        return await clients.Send(make(clients.Workload!)).ConfigureAwait(false);
    }

    private static void RequireSending(DescribedClients clients)
    {
        if (clients.Phase != ClientsPhase.Sending)
        {
            throw new CommandFailed(clients.Phase == ClientsPhase.Waiting
                ? "The clients have not begun: they wait until the nodes serve."
                : "The clients have finished: go back in time, or start the run again.");
        }
    }

    private async Task Check(CommandContext c)
    {
        var clients = Clients;
        RequireSending(clients);
        if (clients.HasLostHistory)
        {
            throw new CommandFailed("The journal was erased, so the whole history cannot be checked: go back in time, or start again.");
        }

        VerdictTable.Show(c, await clients.Finish().ConfigureAwait(false), ClusterMoment.NameOf);
    }
}
