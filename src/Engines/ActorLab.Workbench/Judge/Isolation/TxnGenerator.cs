using System.Globalization;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The workload and the database behind a generated history of transactions.</summary>
public sealed record TxnShape
{
    public int Transactions { get; init; } = 1000;

    public int Clients { get; init; } = 10;

    public bool UsesRegisters { get; init; }

    /// <summary>How many keys are in use at a time.</summary>
    public int Keys { get; init; } = 10;

    /// <summary>A key is replaced by a fresh one after this many writes, which keeps lists short.</summary>
    public const int WritesPerKey = 32;

    /// <summary>What the database guarantees. It reads stale snapshots and ignores conflicts wherever that is allowed.</summary>
    public IsolationLevel Level { get; init; } = IsolationLevel.StrictSerializable;

    /// <summary>The share of transactions whose client never learns the outcome.</summary>
    public double Unknown { get; init; }

    /// <summary>Names from <see cref="PlantedAnomalies"/>. They are put into the middle of the history.</summary>
    public Seq<string> Anomalies { get; init; }
}

/// <summary>Runs random transactions of one to four steps against a small multi-version database.</summary>
public sealed class TxnGenerator
{
    private const int MaxLag = 20;

    private readonly Random _random;
    private readonly TxnShape _shape;
    private readonly HistoryBuilder _history = new();
    private readonly Dictionary<string, List<(long At, Seq<string> Values)>> _versions = [];
    private readonly int[] _writes;
    private long _now;

    private TxnGenerator(int seed, TxnShape shape) => (_random, _shape, _writes) = (new Random(seed), shape, new int[shape.Keys]);

    public static History Of(int seed, TxnShape shape) => new TxnGenerator(seed, shape).Run();

    private History Run()
    {
        var clients = Enumerable.Range(0, _shape.Clients).Select(number => Client(new Address(new NodeId(Text(number)), ""))).ToList();
        var unplanted = _shape.Anomalies;
        while (clients.Count > 0)
        {
            for (; !unplanted.IsEmpty && _history.Count >= _shape.Transactions / 2; unplanted = unplanted.Skip(1))
            {
                PlantedAnomalies.Plant(unplanted[0], _shape.UsesRegisters, (client, happening) => _history.Add(++_now, client, happening));
            }

            _now++;
            var next = _random.Next(clients.Count);
            if (!clients[next].MoveNext())
            {
                clients.RemoveAt(next);
            }
        }

        return _history.ToHistory();
    }

    /// <summary>Yields wherever other clients may get ahead.</summary>
    private IEnumerator<object?> Client(Address client)
    {
        for (var number = 1; _history.Count < _shape.Transactions; number++)
        {
            var txn = new Txn([.. Enumerable.Range(0, _random.Next(1, 5)).Select(_ => NextStep())]);
            var snapshot = _now - (_shape.Level.Order == TxnOrder.None ? _random.Next(MaxLag) : 0);
            _history.Add(_now, client, new HistoryEvent.Invoked(number, txn));
            yield return null;

            var isAtomic = _shape.Level.Implies(IsolationLevel.Serializable) && txn.Steps.Any(step => step.Kind != TxnStepKind.Read);
            var isUnknown = _random.NextDouble() < _shape.Unknown;
            var reply = isUnknown && _random.Next(2) == 0 ? null : Commit(txn, isAtomic ? _now : snapshot);
            yield return null;

            var outcome = isUnknown ? Outcome.Unknown : reply is null ? Outcome.Failed : Outcome.Ok;
            _history.Add(_now, client, new HistoryEvent.Completed(number, outcome, isUnknown ? null : reply, ""));
            yield return null;
        }
    }

    private TxnStep NextStep()
    {
        var slot = _random.Next(_shape.Keys);
        var key = Text(slot + (_writes[slot] / TxnShape.WritesPerKey * _shape.Keys));
        if (_random.Next(2) == 0)
        {
            return TxnStep.Read(key);
        }

        var value = Text((_writes[slot]++ % TxnShape.WritesPerKey) + 1);
        return _shape.UsesRegisters ? TxnStep.Write(key, value) : TxnStep.Append(key, value);
    }

    /// <summary>Null if it aborts: the first committer wins.</summary>
    private Txn? Commit(Txn txn, long snapshot)
    {
        var (written, steps) = (new Dictionary<string, Seq<string>>(), new List<TxnStep>());
        foreach (var step in txn.Steps)
        {
            var versions = _versions.GetValueOrDefault(step.Key) ?? (_versions[step.Key] = [(long.MinValue, [])]);
            if (step.Kind == TxnStepKind.Read)
            {
                var values = written.GetValueOrDefault(step.Key, versions.FindLast(version => version.At <= snapshot).Values);
                steps.Add(_shape.UsesRegisters ? TxnStep.Read(step.Key, values.IsEmpty ? null : values.Last) : TxnStep.ReadList(step.Key, values));
            }
            else if (versions[^1].At > snapshot && _shape.Level.Implies(IsolationLevel.SnapshotIsolation))
            {
                return null;
            }
            else
            {
                written[step.Key] = _shape.UsesRegisters ? [step.Value!] : written.GetValueOrDefault(step.Key, versions[^1].Values).Add(step.Value!);
                steps.Add(step);
            }
        }

        foreach (var (key, values) in written)
        {
            _versions[key].Add((_now, values));
        }

        return new Txn([.. steps]);
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
