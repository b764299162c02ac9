using ActorLab.Core;
using ActorLab.Core.Entities;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Transactions;

/// <summary>What the stage shows of coordinators, ranges and their messages.</summary>
internal static class TxCards
{
    public static ActorCard? Of(object state) => state switch
    {
        TxState coordinator => new ActorCard(
        [
            .. coordinator.Sessions.Values.Select(session => (session.Name ?? $"{session.Id}", DoingOf(session))),
            .. coordinator.Disk.Stamps.Keys.Select(id => ($"{id}", new Box("committed", Ink.Good))),
        ])
        {
            Shape = ActorShape.Square,
        },
        RegionState<RangeState, RangeDisk, TxMessage> => KeysIn(TxOnCluster.Residents(state).Select(range => range.State.Disk)),
        JournalState<RangeDisk> journal => KeysIn(journal.Disk.Rows.Values.Select(row => row.Disk).OfType<RangeDisk>()) with
        {
            Shape = ActorShape.Cylinder,
        },
        _ => null,
    };

    public static string? LabelOf(object message) => message switch
    {
        TxMessage.Request request => $"{request.Statement}",
        TxMessage.Found { Rows: [var row] } => $"{row}",
        TxMessage.PhaseTwo phase => MessageNames.Of(phase.Message),
        _ => null,
    };

    private static Box DoingOf(Session session) => session.Call switch
    {
        null => "open",
        { BlockedBy: not null } => new Box("waits for a lock", Ink.Warn),
        _ => TxOnCluster.Doing(session),
    };

    private static ActorCard KeysIn(IEnumerable<RangeDisk> ranges) =>
        new([.. ranges.SelectMany(range => range.Versions.Keys.Union(range.Locks.Keys).Select(key => (key, ValueOf(range, key))))]);

    private static Box ValueOf(RangeDisk range, string key)
    {
        var committed = (range.Versions.TryGetValue(key, out var versions) ? versions.Last.Value : null) ?? "nil";
        return range.Locks.Find(key) is { } held ? new Box($"{committed}, locked for {held.Value ?? "nil"}", Ink.Warn) : committed;
    }
}
