using ActorLab.Core;
using ActorLab.Core.Entities;

namespace ActorLab.Algorithms.Transactions;

/// <summary>Versions, locks and waits on the live page.</summary>
internal static class TxLive
{
    private const int MaxVersionsShown = 3;
    private const int MaxValueShown = 12;

    public static LiveForm Form { get; } = new()
    {
        Rows = Rows,
        Legend = "Each key lists its versions, oldest first, in the colour of its range. A dashed cell is not committed yet. " +
            "n2.1.7 is the seventh transaction since n2 first started.",
        Caption = state => state is RegionState<RangeState, RangeDisk, TxMessage>
            ? string.Join(' ', TxOnCluster.Residents(state).Select(range => range.Name).DefaultIfEmpty("no range"))
            : null,
        Describe = said => said switch
        {
            TxCommand => $"{said}",
            TxReply reply => $"{reply.Summary} {string.Join(", ", reply.Rows.Take(4))}".Trim(),
            _ => null,
        },
        Explain = TxProperties.Explain,
    };

    private static Seq<StateRow> Rows(object state)
    {
        if (state is not RegionState<RangeState, RangeDisk, TxMessage>)
        {
            return state is TxState node ? [new("sessions", [.. node.Sessions.Values.Select(CellOf)]), new("waits", WaitsOf(node))] : [];
        }

        var ranges = TxOnCluster.Residents(state).ToList();
        return
        [
            new("versions", [.. from range in ranges from key in range.State.Disk.Versions orderby key.Value.Count == 1 select CellOf(key.Key, key.Value, range.Name)])
            {
                Note = string.Join(", ", ranges.Select(range => $"{range.Name} in epoch {range.Epoch}")),
            },
            new("locks", [.. from range in ranges from held in range.State.Disk.Locks select CellOf(held.Key, held.Value, range.State.Disk)]),
        ];
    }

    private static StateCell CellOf(Session session) =>
        new(
            $"{(session.Name is { } name ? $"{name} ({session.Id})" : session.Id)}: {TxOnCluster.Doing(session)}",
            IsPending: true,
            Detail: session.Level.Name());

    private static StateCell CellOf(string key, Seq<KeyVersion> versions, string range) => new(
        $"{key}: {(versions.Count > MaxVersionsShown ? "… " : "")}{string.Join(" → ", versions.TakeLast(MaxVersionsShown).Select(version => Short(version.Value)))}",
        range[0],
        Detail: $"{Counted.Of(versions.Count, "version")}, the last by {versions.Last.Writer} at {versions.Last.At}");

    private static StateCell CellOf(string key, WriteLock held, RangeDisk disk) =>
        new($"{key} = {Short(held.Value)} by {held.Holder}{(disk.Prepared.ContainsKey(held.Holder) ? ", prepared" : "")}", IsPending: true);

    /// <summary>Waits are shown at the coordinator, because ranges do not know what users call their sessions.</summary>
    private static Seq<StateCell> WaitsOf(TxState node) =>
    [
        .. from session in node.Sessions.Values
           let other = session.Call?.BlockedBy
           where other is not null
           let clause = $"{session.Name ?? $"{session.Id}"} waits for {node.Sessions.Find(other.Value)?.Name ?? $"{other}"}"
           select new StateCell(clause, IsPending: true, Detail: TxOnCluster.Doing(session)),
    ];

    private static string Short(string? value) => SafeText.Shorten(value ?? "nil", MaxValueShown);
}
