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
        var silent = last.Where(one => one.End.Outcome == Outcome.Unknown).OrderByDescending(one => one.End.IsTimeout).ToList();
        if (silent is not [var (first, end), ..])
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
            Recovery.Name, Basis.Nodes, end.IsTimeout ? VerdictKind.Violated : VerdictKind.Undecided,
            $"{string.Join(", ", silent.Select(one => one.Operation.Client.Node).Distinct())} answered reads, but took no write within "
            + $"{Durations.Format(run.RecoversWithin)}, though all was healed. {first.Reason}")
        {
            Example = first with { InvokedAt = first.InvokedAt + later, CompletedAt = first.CompletedAt + later },
        };

        async Task<(HistoryOperation Operation, CallEnd End)> Repeat(Func<int, Call> write)
        {
            for (var attempt = 0; ; attempt++)
            {
                var sent = await probes.SendForEnd(write(attempt), stopped).ConfigureAwait(false);
                var isOver = probes.Now > run.RecoversWithin.TotalMicroseconds || stopped.IsCancellationRequested;
                if (sent.End.Outcome != Outcome.Unknown || isOver)
                {
                    return sent;
                }

                await Task.Delay(Between, CancellationToken.None).ConfigureAwait(false);
            }
        }
    }
}
