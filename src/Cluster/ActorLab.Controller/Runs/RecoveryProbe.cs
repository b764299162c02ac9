using System.Collections.Concurrent;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>
/// Finds out whether the nodes serve again after a <see cref="QuietEnd"/>. Its operations follow the final reads and stay out of the
/// history, so they neither help replicas to converge nor count against availability.
/// </summary>
/// <param name="run">Whose nodes are asked.</param>
/// <param name="clients">Those of the run, which have stopped.</param>
/// <param name="healedAt">When the faults ended, on their clock.</param>
internal sealed class RecoveryProbe(Run run, RunClients clients, long healedAt)
{
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(100);

    private readonly RunClients _probes = new(run.Nodes.Ask, run.Workload, run.Seed) { KeepsHistory = false };
    private readonly ConcurrentDictionary<NodeId, long> _answered = [];
    private readonly ConcurrentDictionary<NodeId, string> _reasons = [];
    private volatile bool _hasSuccess;

    /// <param name="started">When the processes were up. That is all that is asked of a node without clients.</param>
    /// <param name="stopped">Ends the waiting.</param>
    public async Task<Recovery> Await(Recovery started, CancellationToken stopped)
    {
        foreach (var read in clients.ToHistory().Operations.Where(one => one.InvokedAt >= healedAt + started.AllUp))
        {
            Note(read, read.CompletedAt!.Value);
        }

        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        over.CancelAfter(run.RecoversWithin);
        var asked = run.Workload.Clients.ToLookup(client => client.Node);
        await Task.WhenAll(asked.Select(node => Ask([.. node], over.Token))).ConfigureAwait(false);
        stopped.ThrowIfCancellationRequested();
        return started with
        {
            Served = [.. started.Served.Select(one => asked.Contains(one.Node) ? (one.Node, ServedAfter(one.Node)) : one)],
            Reasons = _reasons.ToMap(pair => pair.Key, pair => pair.Value),
        };
    }

    /// <summary>A node may send its clients away for good, as a follower does, provided that some node does the work.</summary>
    private long? ServedAfter(NodeId node) => _hasSuccess && _answered.TryGetValue(node, out var at) ? at - healedAt : null;

    private async Task Ask(Seq<Address> ofNode, CancellationToken over)
    {
        for (var number = 0; ServedAfter(ofNode[0].Node) is null && !over.IsCancellationRequested; number++)
        {
            var call = run.Workload.Next(ofNode[number % ofNode.Count], number, number, run.Pace.Clients);
            Note(await _probes.Send(call, over).ConfigureAwait(false), clients.Now);
            await Task.Delay(Between, over).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

            // A process that has exited will not answer, and has its own finding.
            if ((await run.Nodes.Judge(CancellationToken.None).ConfigureAwait(false)).Any(one => one.Verdict == VerdictKind.Violated))
            {
                return;
            }
        }
    }

    private void Note(HistoryOperation operation, long at)
    {
        if (operation.Outcome == Outcome.Ok)
        {
            _hasSuccess = true;
        }
        else if (operation.Reason != RunClients.Abandoned)
        {
            _reasons[operation.Client.Node] = operation.Reason;
        }

        if (operation is { Outcome: Outcome.Ok } or { Outcome: Outcome.Failed, Reply: not null })
        {
            _answered.TryAdd(operation.Client.Node, at);
        }
    }
}
