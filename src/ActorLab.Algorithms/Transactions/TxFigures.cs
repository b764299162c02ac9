using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using ActorLab.Core.Entities;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Transactions;

/// <summary>The versions of the keys that changed last, on a line of time with each open snapshot; and who waits for whom.</summary>
internal static class TxFigures
{
    private const int MaxKeys = 4;
    private const int MaxVersions = 3;
    private const int MaxSessions = 5;
    private const int MaxReadersTold = 2;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = TxCards.Of,
        Label = TxCards.LabelOf,
        Figures = run => [Versions(run), Waits(run)],
    };

    private static Timeline Versions(RunSoFar run)
    {
        var ranges = run.All<RegionState<RangeState, RangeDisk, TxMessage>>().SelectMany(region => TxOnCluster.Residents(region.State))
            .OrderByDescending(range => range.Epoch).DistinctBy(range => range.Name).Select(range => range.State.Disk).ToList();
        var keys = ranges.SelectMany(range => range.Versions).OrderByDescending(key => key.Value.Last.At).Take(MaxKeys)
            .ToMap(key => key.Key, key => key.Value.TakeLast(MaxVersions).ToList());
        var locks = ranges.SelectMany(range => range.Locks).Take(MaxKeys).ToList();
        var readers = Sessions(run).Where(session => session.Level >= TxLevel.SnapshotIsolation).Take(MaxSessions).ToList();

        // Only the order of the timestamps matters, so they stand at equal distances.
        var times = keys.Values.SelectMany(versions => versions).Select(version => version.At).Distinct().Order().ToList();
        var end = times.Count + Math.Max(1, times.Count / 3.0);
        var stored = keys.SelectMany(key => key.Value.Select((version, i) =>
            new Spot("", key.Key, times.IndexOf(version.At), new Box(Short(version.Value), Box.InkOf(times.IndexOf(version.At))))
            {
                Until = i + 1 < key.Value.Count ? times.IndexOf(key.Value[i + 1].At)
                    : locks.Exists(held => held.Key == key.Key) ? times.Count
                    : end,
            }));
        var written = locks.Select(held =>
            new Spot("", held.Key, times.Count, new Box(Uncommitted(held.Value), Ink.Warn, IsDashed: true))
            {
                Until = end,
            });
        var snapshots = readers.GroupBy(session => times.Count(time => time <= session.Snapshot)).Select(same =>
            new Spot("", null, same.Key - 0.2, $"snapshot of\ntransaction {string.Join(", ", same.Select(one => NameOf(run, one.Id)))}"));
        var seen = readers.Take(MaxReadersTold).Select(SeenBy);
        return new Timeline(
            "Versions", "Time runs to the right. A commit adds a new version of each key that it wrote, in one colour, and the old ones "
            + $"stay. A transaction reads the versions that its snapshot crosses, whatever commits later.{string.Concat(seen)}"
            + (locks.Count == 0 ? "" : " A dashed write is not committed yet."),
            [.. keys.Keys.Union(locks.Select(held => held.Key))], [.. stored, .. written, .. snapshots]);

        string Uncommitted(WriteLock held) => $"{Short(held.Value)} by {NameOf(run, held.Holder)}";

        string SeenBy(Session reader)
        {
            var values = from key in keys
                         let version = key.Value.FindLast(one => one.At <= reader.Snapshot)
                         where version is not null && !reader.Writes.ContainsKey(key.Key)
                         select $"{Short(key.Key)} = {Short(version.Value)}";
            return values.ToList() is [_, ..] all ? $" Transaction {NameOf(run, reader.Id)} sees {string.Join(", ", all)}." : "";
        }
    }

    private static Graph Waits(RunSoFar run)
    {
        var waiting = Sessions(run).Where(session => session.Call?.BlockedBy is not null).Take(MaxSessions).ToList();
        var vertices = waiting.Select(one => new Vertex($"{one.Id}", new Box($"{NameOf(run, one.Id)}\n{TxOnCluster.Doing(one)}", Ink.Warn)))
            .Concat(waiting.Select(one => new Vertex($"{one.Call!.BlockedBy}", NameOf(run, one.Call.BlockedBy!.Value))));
        var says = waiting.Count == 0 ? "No transaction waits." : "A transaction waits for one whose write is in its way.";
        return new Graph("Who waits for whom", says, [.. vertices.DistinctBy(vertex => vertex.Id)])
        {
            Arrows = [.. waiting.Select(one => new Arrow($"{one.Id}", $"{one.Call!.BlockedBy}", "waits for"))],
        };
    }

    private static IEnumerable<Session> Sessions(RunSoFar run) =>
        run.All<TxState>().Where(one => run.IsUp(one.Node)).SelectMany(one => one.State.Sessions.Values);

    private static string NameOf(RunSoFar run, TransactionId id) => Sessions(run).FirstOrDefault(one => one.Id == id)?.Name ?? $"{id}";

    private static string Short(string? value) => SafeText.Shorten(value ?? "nil", 10);

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        JournalState<RangeDisk> { Disk: var disk } when disk.Rows.Find(disk.LastKey) is { } row =>
            [$"has stored version {row.Version} of range {disk.LastKey}"],
        RegionState<RangeState, RangeDisk, TxMessage> region =>
            region.Slots.Values.Select(slot => slot.Resident?.State).OfType<RangeState>().SelectMany(FactsOf),
        RangeState { Disk: var range } =>
        [
            .. range.Locks.Select(held => $"{held.Value.Holder} locks {held.Key}"),
            .. range.Prepared.Keys.Select(id => $"has prepared {id}"),
        ],
        TxState coordinator => coordinator.Sessions.Keys.Select(id => $"runs {id}"),
        _ => [],
    };
}
