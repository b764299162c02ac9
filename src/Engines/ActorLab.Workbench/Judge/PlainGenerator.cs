using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// Histories for the <see cref="PlainJudges"/>, recorded from a correct object: ten clients on three nodes, whose operations overlap. Some
/// writes
/// fail, and some have an unknown outcome and take effect or not. The final reads come last.
/// </summary>
public sealed class PlainGenerator
{
    private const int Clients = 10;
    private const int Nodes = 3;
    private const int Keys = 5;
    private const int MaxPolled = 8;

    private readonly List<HistoryOperation> _history = [];
    private readonly Random _random;
    private readonly int _operations;
    private long _now;
    private long _next;

    private PlainGenerator(int seed, int operations) => (_random, _operations) = (new Random(seed), operations);

    /// <param name="judge">The name of the judge that it is for.</param>
    /// <param name="seed">Decides everything.</param>
    /// <param name="operations">How many, the final reads included.</param>
    public static History Of(string judge, int seed, int operations)
    {
        var generator = new PlainGenerator(seed, operations);
        var (next, finals) = judge switch
        {
            "set" => generator.Set(),
            "counter" => generator.Counter(),
            "bank" => generator.Bank(),
            "unique-ids" => (_ => new Step(new("generate"), () => $"id-{generator._next++}", IsWrite: true), []),
            "queue" => generator.Queue(),
            "log" => generator.Log(),
            "echo" => (_ => Echo($"echo {generator._next++}"), []),
            "convergence" or "sessions" => generator.Registers(),
            _ => throw new ArgumentException($"There is no generator for the checker {judge}."),
        };
        generator.Run(
            [.. Enumerable.Range(0, Clients).Select(client => generator.Client(client, Endless(client), operations - finals.Length))]);
        generator.Run([.. finals.Select((step, i) =>
            generator.Client(i % Nodes, [step with { Call = step.Call with { IsFinal = true } }], operations))]);
        return new History([.. generator._history]);

        static Step Echo(string text) => new(new("echo", null, text), () => text);

        IEnumerable<Step> Endless(int client) => Enumerable.InfiniteSequence(0, 0).Select(_ => next(client));
    }

    private void Run(List<IEnumerator<object?>> clients)
    {
        while (clients.Count > 0)
        {
            _now += 1 + _random.Next(100);
            if (_random.Next(clients.Count) is var next && !clients[next].MoveNext())
            {
                clients.RemoveAt(next);
            }
        }
    }

    /// <summary>Yields wherever other clients may get ahead.</summary>
    private IEnumerator<object?> Client(int client, IEnumerable<Step> steps, int until)
    {
        var address = new Address(new NodeId($"n{(client % Nodes) + 1}"), $"client{client}");
        foreach (var step in steps.TakeWhile(_ => _history.Count < until))
        {
            var place = _history.Count;
            _history.Add(new HistoryOperation(address, place + 1, step.Call, _now, null, Outcome.Unknown, null));
            yield return null;

            var outcome = (step.IsWrite ? _random.Next(20) : -1) switch { 0 => Outcome.Failed, 1 => Outcome.Unknown, _ => Outcome.Ok };
            var reply = outcome == Outcome.Ok || (outcome == Outcome.Unknown && _random.Next(2) == 0) ? step.Apply() : null;
            yield return null;

            _history[place] = _history[place] with { CompletedAt = _now, Outcome = outcome, Reply = outcome == Outcome.Ok ? reply : null };
            yield return null;
        }
    }

    /// <summary>A read has every element, so a long history has only a few.</summary>
    private (Func<int, Step> Next, Step[] Finals) Set()
    {
        var elements = new List<long>();
        var read = new Step(new("read"), elements.ToArray);
        return (
            _ => _random.Next(_operations > 10_000 ? _operations / 3 : 3) == 0
                ? read
                : Write(new("add", null, _next), _next++, elements.Add),
            [read, read, read]);
    }

    private (Func<int, Step> Next, Step[] Finals) Counter()
    {
        var sum = 0L;
        var read = new Step(new("read"), () => sum);
        return (_ => _random.Next(2) == 0 ? read : Add(_random.Next(-5, 10)), [read, read, read]);

        Step Add(int delta) => Write(new("add", null, delta), delta, added => sum += added);
    }

    private (Func<int, Step> Next, Step[] Finals) Bank()
    {
        var balances = Enumerable.Repeat(20, Keys).ToArray();
        var read = new Step(new("read"), () => balances.ToArray());
        return (_ => _random.Next(2) == 0 ? read : Transfer(_random.Next(Keys), _random.Next(Keys), _random.Next(1, 6)), [read]);

        Step Transfer(int from, int to, int amount) => Write(new("transfer", null, new[] { from, to, amount }), amount, wanted =>
        {
            var moved = Math.Min(wanted, balances[from]);
            balances[from] -= moved;
            balances[to] += moved;
        });
    }

    private (Func<int, Step> Next, Step[] Finals) Queue()
    {
        var queue = new Queue<long>();
        var dequeue = new Step(new("dequeue"), () => queue.TryDequeue(out var element) ? element : null);
        return (
            _ => _random.Next(5) < 2 ? dequeue : Write(new("enqueue", null, _next), _next++, queue.Enqueue),
            [new Step(new("drain"), queue.ToArray)]);
    }

    /// <summary>Each client polls one key, and offsets have gaps.</summary>
    private (Func<int, Step> Next, Step[] Finals) Log()
    {
        var (logs, positions) = (Enumerable.Range(0, Keys).Select(_ => new List<long[]>()).ToArray(), new int[Clients]);
        var poll = new PlainCall("poll", null, new[] { new[] { "poll" } });
        return (client => _random.Next(2) == 0 ? new Step(poll, () => Poll(client, client % Keys)) : Send(_random.Next(Keys), _next++), []);

        object Poll(int client, int key)
        {
            var records = logs[key].GetRange(positions[client], Math.Min(MaxPolled, logs[key].Count - positions[client]));
            positions[client] += records.Count;
            return new[] { new object[] { "poll", new[] { KeyValuePair.Create(key, records) } } };
        }

        Step Send(int key, long message) => new(
            new("send", null, new[] { new object[] { "send", key, message } }),
            () =>
            {
                logs[key].Add([(logs[key] is [.., var last] ? last[0] : 0) + _random.Next(1, 3), message]);
                return new[] { new object[] { "send", key, logs[key][^1] } };
            },
            IsWrite: true);
    }

    private (Func<int, Step> Next, Step[] Finals) Registers()
    {
        var values = new long[Keys];
        var reads = Enumerable.Range(0, Keys).Select(key => new Step(new("read", $"k{key}"), () => values[key])).ToArray();
        return (_ => Next(_random.Next(Keys)), [.. reads.SelectMany(read => Enumerable.Repeat(read, Nodes))]);

        Step Next(int key) => _random.Next(2) == 0
            ? reads[key]
            : Write(reads[key].Call with { F = "write", Value = ++_next }, _next, value => values[key] = value);
    }

    private static Step Write<T>(PlainCall call, T value, Action<T> apply) => new(
        call,
        () =>
        {
            apply(value);
            return null;
        },
        IsWrite: true);

    /// <summary>A call, and what the object does and answers. Only writes fail or stay unknown.</summary>
    private sealed record Step(PlainCall Call, Func<object?> Apply, bool IsWrite = false);
}
