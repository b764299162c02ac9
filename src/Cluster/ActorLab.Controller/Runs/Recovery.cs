using System.Collections.Concurrent;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>
/// How the nodes came back after the faults. How long a process takes to start says more about the machine than about the algorithm, so
/// the limit counts from the moment when the last one is up. Times are microseconds since the faults ended.
/// </summary>
/// <param name="Served">When each node first served; null if it did not in time.</param>
/// <param name="AllUp">When the last process answered; null if one never did.</param>
/// <param name="Limit">See <see cref="Run.RecoversWithin"/>.</param>
public sealed record Recovery(Seq<(NodeId Node, long? After)> Served, long? AllUp, TimeSpan Limit)
{
    public const string Name = RunFinding.RecoveryName;

    /// <summary>After this, the nodes that serve are left alone: one whose operations always lose against theirs is not failing to recover.</summary>
    private static readonly TimeSpan Contention = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    /// <summary>Why each node's last probe did not succeed; empty if the history has all operations.</summary>
    public Map<NodeId, string> Reasons { get; init; } = [];

    /// <summary>
    /// Starts the nodes that are down, and waits. A node with clients serves when an operation that began after the faults succeeds there;
    /// another, when it says that it is ready.
    /// </summary>
    public static async Task<Recovery> Await(Run run, RunClients clients, Action<string> progress, CancellationToken stopped)
    {
        var (healedAt, served, up) = (clients.Now, new ConcurrentDictionary<NodeId, long>(), new HashSet<NodeId>());
        var (asked, allUp) = (run.Quiet is null ? run.Workload.Clients.Select(client => client.Node).ToSet() : [], default(long?));
        clients.Ended = operation =>
        {
            if (operation.Outcome == Outcome.Ok && operation.InvokedAt >= healedAt && asked.Contains(operation.Client.Node))
            {
                served.TryAdd(operation.Client.Node, operation.CompletedAt!.Value - healedAt);
            }
        };
        while (run.Nodes.Ids.Where(node => !served.ContainsKey(node)).ToList() is { Count: > 0 } waiting
            && clients.Now - healedAt < (allUp + run.RecoversWithin.TotalMicroseconds ?? StartLimit.TotalMicroseconds))
        {
            progress($"healed; waiting for {string.Join(", ", waiting)} to serve");
            await StartAll(run.Nodes, stopped).ConfigureAwait(false);
            foreach (var node in waiting.Where(node => !up.Contains(node) || !asked.Contains(node)))
            {
                if (await run.Nodes.IsReady(node, stopped).ConfigureAwait(false) is { } isReady)
                {
                    up.Add(node);
                    _ = isReady && !asked.Contains(node) && served.TryAdd(node, clients.Now - healedAt);
                }
            }

            allUp ??= waiting.TrueForAll(up.Contains) ? clients.Now - healedAt : null;
            if (clients.Now - healedAt > allUp + Math.Min(Contention.TotalMicroseconds, run.RecoversWithin.TotalMicroseconds / 2))
            {
                clients.Rests = served.ContainsKey;
            }

            await Task.Delay(Poll, stopped).ConfigureAwait(false);
        }

        clients.Ended = null;
        Seq<(NodeId Node, long? After)> all = [.. run.Nodes.Ids.Select(node => (node, served.TryGetValue(node, out var after) ? after : (long?)null))];
        return new Recovery(all, allUp ?? (served.Count == all.Count ? served.Values.Max() : null), run.RecoversWithin);
    }

    public bool IsOfLateNode(HistoryOperation operation) => Served.Contains((operation.Client.Node, null));

    /// <summary>What never worked has not failed to recover, so that is undecided.</summary>
    /// <param name="history">Of the run.</param>
    /// <param name="canAlwaysSucceed">See <see cref="IWorkload.CanAlwaysSucceed"/>.</param>
    public RunFinding Judge(History history, bool canAlwaysSucceed = true)
    {
        var late = Served.Where(one => one.After is null).Select(one => one.Node).ToList();
        if (late.Count == 0)
        {
            return Finding(VerdictKind.Holds, $"Every node served within {Served.Max(one => one.After) / 1e6:0.0} s of the end of the faults. "
                + $"The limit is {Durations.Format(Limit)} from when all processes are up.");
        }

        if (AllUp is null)
        {
            return Finding(VerdictKind.Undecided, $"Not all processes were up {Durations.Format(StartLimit)} after the faults ended: this machine may be too busy.");
        }

        var last = history.Operations.LastOrDefault(one => one.Client.Node == late[0] && one.Reason is not ("" or RunClients.Abandoned));
        var reason = Reasons.FindOr(late[0], last?.Reason ?? "");
        var sentence = $"{string.Join(", ", late)} did not serve within {Durations.Format(Limit)}, though all was healed and all processes were up. {reason}".TrimEnd();
        var finding = !canAlwaysSucceed && last?.Outcome == Outcome.Failed
            ? Finding(VerdictKind.Undecided, $"{sentence} That may be right, because the planned operations were repeated: give the family a Load.")
            : Finding(history.Operations.Any(one => one.Outcome == Outcome.Ok) ? VerdictKind.Violated : VerdictKind.Undecided, sentence);
        return finding with { Example = last };
    }

    private static RunFinding Finding(VerdictKind verdict, string sentence) => new(Name, Basis.Nodes, verdict, sentence);

    private static async Task StartAll(IRunNodes nodes, CancellationToken stopped)
    {
        try
        {
            await nodes.Strike(new FaultAction.RestartAll(), stopped).ConfigureAwait(false);
        }
        catch (CommandFailed)
        {
            // It is tried again, and the verdict tells of a node that never starts.
        }
    }
}
