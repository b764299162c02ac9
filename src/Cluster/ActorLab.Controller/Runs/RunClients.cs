using System.Collections.Concurrent;
using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>Sends a workload's operations, and keeps their history. Safe for any thread.</summary>
/// <param name="ask">See <see cref="IRunNodes.Ask"/>.</param>
/// <param name="workload">What is asked for.</param>
/// <param name="seed">With it, the nth operation of a client is the same in every run.</param>
public sealed class RunClients(Func<NodeId, NodeRequest, CancellationToken, Task<NodeAnswer>> ask, IWorkload workload, long seed)
{
    /// <summary>What the judges are known to manage in a gigabyte.</summary>
    public const int MaxOperations = 1_000_000;

    public const string Abandoned = "The run ended before the answer came.";

    private readonly Lock _gate = new();
    private readonly List<HistoryOperation> _operations = [];
    private readonly HashSet<int> _placesOfProbes = [];
    private readonly Dictionary<Address, long> _sent = [];
    private readonly ConcurrentDictionary<Address, long> _drawn = [];
    private long _succeeded;

    /// <summary>Time 0 of the history, in microseconds since the Unix epoch.</summary>
    public long Began { get; } = TraceRing.Now;

    public long Now => TraceRing.Now - Began;

    /// <summary>False for a load that may go on for days, and whose history nobody judges.</summary>
    public bool KeepsHistory { get; init; } = true;

    /// <summary>Told of each operation that has ended.</summary>
    public Action<HistoryOperation>? Ended { get; set; }

    /// <summary>The nodes that are asked nothing for now.</summary>
    public Func<NodeId, bool> Rests { get; set; } = _ => false;

    public int Count => _operations.Count;

    /// <summary>How many operations are not probes.</summary>
    public int Requests => _operations.Count - _placesOfProbes.Count;

    /// <summary>How many of the <see cref="Requests"/> have succeeded.</summary>
    public long Succeeded => Interlocked.Read(ref _succeeded);

    public History ToHistory()
    {
        lock (_gate)
        {
            return new History([.. _operations]);
        }
    }

    /// <summary>The history without the lab's own probes: see <see cref="Call.IsProbe"/>.</summary>
    public History ToRequests()
    {
        lock (_gate)
        {
            return new History([.. _operations.Where((_, place) => !_placesOfProbes.Contains(place))]);
        }
    }

    /// <summary>Sends the first operations, and then keeps the clients busy.</summary>
    /// <param name="pace">The workload's clients are shared among these in turn.</param>
    /// <param name="over">No operation begins after it.</param>
    /// <param name="stopped">Nobody waits for an answer after it.</param>
    public Task Drive(Pace pace, CancellationToken over, CancellationToken stopped) => Task.WhenAll(
    [
        .. workload.First.Select(call => SendInTime(call, over, stopped)),
        workload.Clients.IsEmpty ? Task.CompletedTask : pace.Drive(Operator(pace.Clients, stopped), over),
    ]);

    /// <summary>One operation of a user. A user stays with one client, unless there are too few users for all clients to have one.</summary>
    public Func<int, Task<bool>> Operator(int users, CancellationToken stopped)
    {
        var (clients, turn) = (workload.Clients, -1L);
        return async user =>
        {
            var place = (int)((users < clients.Count ? Interlocked.Increment(ref turn) : user) % clients.Count);
            if (Rests(clients[place].Node) || (await Send(Next(place), stopped).ConfigureAwait(false)).Outcome != Outcome.Ok)
            {
                await Task.Delay(workload.Backoff, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            return true;
        };

        Call Next(int place)
        {
            var number = _drawn.AddOrUpdate(clients[place], 0, (_, last) => last + 1);
            return workload.Next(clients[place], number, SeedOf(place, number), users);
        }
    }

    public async Task<HistoryOperation> Send(Call call, CancellationToken stopped) =>
        (await SendForEnd(call, stopped).ConfigureAwait(false)).Operation;

    /// <summary>Also gives how it ended, which says more than a history keeps.</summary>
    public async Task<(HistoryOperation Operation, CallEnd End)> SendForEnd(Call call, CancellationToken stopped)
    {
        var (place, operation) = Begin(call);
        var end = await EndOf(call, stopped).ConfigureAwait(false);
        var (outcome, reply, reason) = end;
        operation = operation with { CompletedAt = Now, Outcome = outcome, Reply = reply, Reason = reason };
        if (KeepsHistory)
        {
            lock (_gate)
            {
                _operations[place] = operation;
            }
        }

        Interlocked.Add(ref _succeeded, outcome == Outcome.Ok && !call.IsProbe ? 1 : 0);
        workload.Note(operation);
        Ended?.Invoke(operation);
        return (operation, end);
    }

    private async Task SendInTime(Call call, CancellationToken over, CancellationToken stopped)
    {
        var due = call.After > TimeSpan.Zero ? Task.Delay(call.After, over) : Task.CompletedTask;
        await due.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await (due.IsCanceled ? Task.CompletedTask : Send(call, stopped)).ConfigureAwait(false);
    }

    private (int Place, HistoryOperation Operation) Begin(Call call)
    {
        lock (_gate)
        {
            var number = _sent[call.Client] = _sent.GetValueOrDefault(call.Client) + 1;
            var operation = new HistoryOperation(call.Client, number, call.Command, Now, null, Outcome.Unknown, null);
            if (KeepsHistory)
            {
                if (call.IsProbe)
                {
                    _placesOfProbes.Add(_operations.Count);
                }

                _operations.Add(operation);
            }

            return (_operations.Count - 1, operation);
        }
    }

    private async Task<CallEnd> EndOf(Call call, CancellationToken stopped)
    {
        try
        {
            var answer = await ask(call.Client.Node, call.Request, stopped).ConfigureAwait(false);
            var end = answer.Outcome == Outcome.Ok
                ? call.Read(answer)
                : new CallEnd(answer.Outcome, null, answer.Sentence) { IsTimeout = answer.IsTimeout };
            return end.Then is { } next ? await EndOf(next, stopped).ConfigureAwait(false) : end;
        }
        catch (NodeSilent e)
        {
            return new CallEnd(e.NeverAsked ? Outcome.Failed : Outcome.Unknown, null, e.Message);
        }
        catch (OperationCanceledException)
        {
            return new CallEnd(Outcome.Unknown, null, Abandoned);
        }
    }

    /// <summary>The bits are mixed, because seeds that are close give <see cref="Random"/> numbers that are close.</summary>
    private int SeedOf(int client, long number) =>
        (int)(SplitMix64.Mix(((ulong)seed * SplitMix64.Increment) + ((ulong)client << 40) + (ulong)number) >> 33);
}
