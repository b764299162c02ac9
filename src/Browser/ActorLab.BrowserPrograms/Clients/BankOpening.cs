using ActorLab.Applications;
using ActorLab.Controller;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Takes the place of a program's warm-up. That would hold the customers back for as long as a reader's settings keep the bank from
/// answering, which is just what the reader is to see.
/// </summary>
internal static class BankOpening
{
    private const int FirstAccounts = 30;

    private static readonly TimeSpan BetweenReads = TimeSpan.FromMilliseconds(50);

    /// <summary>Gives the shards their places before a fault comes. Only the first read counts as a customer's request.</summary>
    public static async Task ReadFirstAccounts(AppWorkload workload, RunClients customers, TabNodes unwatched)
    {
        if (workload.Application.Workloads is not [{ Kind: Agent.WorkloadKind.Counter } accounts, ..])
        {
            return; // The reader has changed the description.
        }

        var others = new RunClients(unwatched.Ask, workload, seed: 0) { KeepsHistory = false };
        foreach (var (place, key) in AppWorkload.KeysOf(accounts).Take(FirstAccounts).Index())
        {
            var read = AppWorkload.Read(workload.Clients[place % workload.Clients.Count], accounts, key, isFinal: false);
            _ = (place == 0 ? customers : others).Send(read, CancellationToken.None);
            await Task.Delay(BetweenReads).ConfigureAwait(false);
        }
    }
}
