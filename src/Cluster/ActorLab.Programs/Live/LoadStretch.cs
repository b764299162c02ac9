using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>A part of the steady load that is judged as a run of its own: with a new workload, on keys of its own.</summary>
internal sealed class LoadStretch
{
    private const int MaxOperations = 10_000, MaxOfCounter = 100_000;

    private readonly LivePrograms _programs;
    private readonly ProgramWorkload _workload;
    private readonly Func<int, Task<bool>> _operate;
    private readonly ConcurrentQueue<int> _idle;
    private readonly ConcurrentDictionary<(Address Client, long Number), bool> _finalReads = [];
    private volatile History? _atClose;

    public LoadStretch(LivePrograms programs, FreshKeys fresh, CancellationToken ended)
    {
        var options = programs.Workload.Options;
        var size = (options.KeyCount ?? 0) + ((MaxOperations + 10L) * options.MaxTxnLength); // each step may use up a key
        var keys = new KeyRange(options.Name, fresh.Take(size), size);
        (_programs, Keys, _workload) = (programs, keys, ProgramWorkloads.Of(options with { Seed = options.Seed + keys.First }));
        Clients = new RunClients(Ask, _workload, options.Seed) { KeepsHistory = keys.IsApart };
        _operate = Clients.Operator(_workload.Clients.Count, ended);
        _idle = new(Enumerable.Range(0, _workload.Clients.Count));
    }

    public KeyRange Keys { get; }

    public RunClients Clients { get; }

    public bool IsBusy => _idle.Count < _workload.Clients.Count;

    /// <summary>Whether its history is as long as memory and judges allow. A counter's is longer, since no later one is judged.</summary>
    public bool IsFull => Clients.Count >= (Keys is { HasData: true, HasKeys: false } ? MaxOfCounter : MaxOperations);

    /// <summary>One operation of the next client that waits for no answer and whose node can take it; nothing if there is none.</summary>
    public async Task Operate()
    {
        for (var tries = _workload.Clients.Count; tries > 0 && _idle.TryDequeue(out var client); tries--)
        {
            var isReady = _programs.IsReady(_workload.Clients[client].Node.Name);
            await (isReady ? _operate(client) : Task.CompletedTask).ConfigureAwait(false);
            _idle.Enqueue(client);
            if (isReady)
            {
                return;
            }
        }
    }

    /// <summary>From now on others may write, so answers that are still to come are not checked.</summary>
    public void Close() => _atClose = Clients.ToHistory();

    /// <summary>What can be judged while the load goes on. Reads that were final once are not any more.</summary>
    public List<RunFinding> JudgeSoFar(CancellationToken stopped)
    {
        var (history, claims) = (HistoryWith([]), ProgramJudges.ClaimsOf(_workload));
        return _workload.End.ReadLast is null ? JudgeWhole(history, stopped) :
        [
            .. claims.Where(claim => claim.IsOfAnyMoment).Select(claim => ProgramJudges.Judge(claim, history, stopped)),
            .. claims.Select(claim => claim.Early).OfType<Claim>().Select(part => ProgramJudges.Judge(part, history, stopped))
                .Where(finding => finding.Verdict == VerdictKind.Violated),
        ];
    }

    /// <summary>Sends the workload's final reads.</summary>
    /// <returns>The history with them.</returns>
    public async Task<History> ReadLast(CancellationToken stopped)
    {
        var sent = new ConcurrentQueue<(Address, long)>();
        await _workload.End.ReadLast!(Send, stopped).ConfigureAwait(false);
        return HistoryWith([.. sent]);

        async Task<HistoryOperation> Send(Call call)
        {
            var read = await Clients.Send(call, stopped).ConfigureAwait(false);
            sent.Enqueue((read.Client, read.Number));
            _finalReads[(read.Client, read.Number)] = true;
            return read;
        }
    }

    /// <summary>A node that answered none of its final reads, not even with an error; null if there is none.</summary>
    public NodeId? SilentIn(History history) => history.Operations.Where(one => _finalReads.ContainsKey((one.Client, one.Number)))
        .GroupBy(read => read.Client.Node)
        .FirstOrDefault(reads => reads.All(read => read is { Outcome: not Outcome.Ok, Reply: null }))?.Key;

    /// <summary>As at the end of a test, a stricter judge speaks only if Maelstrom's has found nothing.</summary>
    public List<RunFinding> JudgeWhole(History history, CancellationToken stopped) =>
        [.. _workload.Judges.Select(judge => judge(history, stopped))
            .IntersectBy(ProgramJudges.ClaimsOf(_workload).Select(claim => claim.Name), finding => finding.Name)];

    private History HistoryWith(HashSet<(Address, long)> finalReads)
    {
        var history = Clients.ToHistory(); // first: if the stretch is still open after that, it was before
        return new History(
        [
            .. (_atClose ?? history).Operations.Where(CanBeJudged)
                .Where(one => !_finalReads.ContainsKey((one.Client, one.Number)) || finalReads.Contains((one.Client, one.Number))),
        ]);
    }

    /// <summary>To Maelstrom an echo that is missing is wrong. Here it may be under way, or its node was killed by hand.</summary>
    private bool CanBeJudged(HistoryOperation operation) =>
        Keys.HasData || operation is { Outcome: Outcome.Ok } or { Reply: not null };

    private async Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped)
    {
        var (to, body) = (_programs.Cluster.Router.Find(node.Name)!, Keys.ToNode((JsonObject)request.Body!));
        var answer = await _programs.Call(request.Path, to, body, request.Limit, stopped).ConfigureAwait(false);
        return new NodeAnswer(node.Name, NodeAnswer.Done, Keys.FromNode(answer));
    }
}
