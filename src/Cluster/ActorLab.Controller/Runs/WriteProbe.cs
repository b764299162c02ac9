using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>
/// Finds out whether the nodes answer writes again: one that only answers reads has not recovered. The writes follow the final reads and
/// stay out of the history, so they cannot cover up a lost one.
/// </summary>
internal static class WriteProbe
{
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(500);

    /// <param name="run">Its faults have ended.</param>
    /// <param name="history">Of the run.</param>
    /// <param name="began">Time 0 of the history: see <see cref="RunClients.Began"/>.</param>
    /// <param name="stopped">Leaves it undecided.</param>
    /// <returns>A finding in the place of that of <see cref="Recovery"/>; null if every write was answered in time.</returns>
    public static async Task<RunFinding?> Judge(Run run, History history, long began, CancellationToken stopped)
    {
        var probes = new RunClients(run.Nodes.Ask, run.Workload, run.Seed) { KeepsHistory = false };
        var last = await Task.WhenAll(run.Workload.WritesLike(history).Select(Repeat)).ConfigureAwait(false);
        if (last.Where(one => one.Outcome == Outcome.Unknown).OrderByDescending(IsTimeout).ToList() is not [var first, ..] silent)
        {
            return null;
        }

        if (stopped.IsCancellationRequested)
        {
            return new(
                Recovery.Name, Basis.Nodes, VerdictKind.Undecided, "The run was interrupted before every node had answered a write.");
        }

        var later = probes.Began - began;
        return new RunFinding(
            Recovery.Name, Basis.Nodes, IsTimeout(first) ? VerdictKind.Violated : VerdictKind.Undecided,
            $"{string.Join(", ", silent.Select(one => one.Client.Node).Distinct())} answered reads, but took no write within "
            + $"{Durations.Format(run.RecoversWithin)}, though all was healed. {first.Reason}")
        {
            Example = first with { InvokedAt = first.InvokedAt + later, CompletedAt = first.CompletedAt + later },
        };

        async Task<HistoryOperation> Repeat(Func<int, Call> write)
        {
            for (var attempt = 0; ; attempt++)
            {
                var sent = await probes.Send(write(attempt), stopped).ConfigureAwait(false);
                if (sent.Outcome != Outcome.Unknown || probes.Now > run.RecoversWithin.TotalMicroseconds || stopped.IsCancellationRequested)
                {
                    return sent;
                }

                await Task.Delay(Between, CancellationToken.None).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Another exception may be the application's way to say no.</summary>
    private static bool IsTimeout(HistoryOperation write) => write.Reason.Contains("Timeout", StringComparison.Ordinal);
}
