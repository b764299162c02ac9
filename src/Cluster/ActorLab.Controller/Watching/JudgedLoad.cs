using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>
/// A steady load whose history is judged, for a scenario that has no turns to replay. Its data is only in memory, and a node that ends may
/// take acknowledged writes with it. So the load then begins again under a new name, as it does when its history has grown long.
/// </summary>
/// <param name="supervisor">Says which nodes have ended.</param>
/// <param name="clientsFor">Makes the clients, given the name of their data.</param>
/// <param name="judge">Of their history.</param>
public sealed class JudgedLoad(Supervisor supervisor, Func<string, RunClients> clientsFor, Func<History, RunFinding> judge)
{
    private const int MaxOperations = 20_000;

    private readonly Lock _gate = new();
    private Stretch? _stretch;
    private RunFinding? _broken;
    private int _stretches;

    private Seq<int> Lives => [.. supervisor.Nodes.Select(node => node.Life is NodeLife.Running or NodeLife.Paused ? node.Starts : 0)];

    public Task<bool> Operate(CancellationToken stopped)
    {
        lock (_gate)
        {
            if (_stretch is null || _stretch.Lives != Lives || _stretch.Clients.Count >= MaxOperations)
            {
                var clients = clientsFor(++_stretches == 1 ? "load" : $"load-{_stretches}");
                _stretch = new Stretch(Lives, clients, clients.Operator(users: 1, stopped));
            }

            return _stretch.Operate(0);
        }
    }

    /// <summary>What was broken once stays broken.</summary>
    public RunFinding Verdict(string claim, long now)
    {
        lock (_gate)
        {
            // The history comes first: if no node has ended after that, none had before.
            var history = _stretch?.Clients.ToHistory() ?? History.Empty;
            var finding = judge(_stretch?.Lives == Lives ? history : History.Empty) with { Claim = claim };
            if (finding.IsBroken)
            {
                _broken ??= finding with { At = _stretch!.Clients.Began + (finding.At ?? 0) };
            }

            var why = history.Operations.IsEmpty ? "It is checked while the steady load runs." : finding.Sentence;
            return _broken
                ?? (finding.Holds ? finding with { At = now } : finding with { Verdict = VerdictKind.NotJudged, Sentence = why });
        }
    }

    private sealed record Stretch(Seq<int> Lives, RunClients Clients, Func<int, Task<bool>> Operate);
}
