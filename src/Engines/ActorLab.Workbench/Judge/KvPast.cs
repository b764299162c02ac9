using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// Shortens a linearizable history of the key-value store. At a moment when no operation on a key is under way, and a put or a get
/// has come after all other writes, every order leaves the same value. One put of that value then stands for all that came before.
/// </summary>
internal static class KvPast
{
    /// <param name="history">In the order of invocation.</param>
    /// <param name="before">No operation that began before this time is still open.</param>
    public static IEnumerable<HistoryOperation> Shorten(IEnumerable<HistoryOperation> history, long before) => history
        .Where(one => one.InvokedAt >= before || (one.Outcome != Outcome.Failed && !IsReadWithoutKey(one)))
        .GroupBy(KvStoreModel.Instance.ObjectOf)
        .SelectMany(key => OfKey([.. key], before));

    /// <summary>A scan that was judged has no further effect, and would make the judge search all keys at once.</summary>
    private static bool IsReadWithoutKey(HistoryOperation operation) =>
        operation.Command is KvCommand.Scan || (operation.Command is KvCommand.Get get && (get.MaybeStale || operation.Outcome != Outcome.Ok));

    private static IEnumerable<HistoryOperation> OfKey(List<HistoryOperation> operations, long before)
    {
        var answered = operations.FindAll(one => one.Outcome == Outcome.Ok);
        var (lastEnd, lastWriteEnd) = (0L, 0L);
        HistoryOperation? settles = null;
        (HistoryOperation By, long Through)? cut = null;
        foreach (var (place, operation) in answered.Index())
        {
            var followsAllWrites = operation.InvokedAt > lastWriteEnd;
            settles = operation.Command switch
            {
                KvCommand.Get => followsAllWrites ? operation : settles,
                KvCommand.Put when followsAllWrites && operation.Reply is KvReply.Done => operation,
                _ => null,
            };
            lastEnd = Math.Max(lastEnd, operation.CompletedAt!.Value);
            lastWriteEnd = operation.Command is KvCommand.Get ? lastWriteEnd : Math.Max(lastWriteEnd, operation.CompletedAt.Value);
            var isQuiet = lastEnd < before && (place + 1 == answered.Count || lastEnd < answered[place + 1].InvokedAt);
            cut = isQuiet && settles is not null ? (settles, lastEnd) : cut;
        }

        // A write of unknown outcome stays, because it may still take effect.
        return cut is var (by, through) ? operations.Where(one => one.Outcome != Outcome.Ok || one.InvokedAt > through).Append(AsPut(by)) : operations;
    }

    private static HistoryOperation AsPut(HistoryOperation operation) => operation is { Command: KvCommand.Get get, Reply: KvReply.Found found }
        ? operation with { Command = new KvCommand.Put(get.Key, found.Value), Reply = new KvReply.Done() }
        : operation;
}
