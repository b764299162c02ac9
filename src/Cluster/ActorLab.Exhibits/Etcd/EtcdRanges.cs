using ActorLab.Algorithms.KeyValue;
using SortOrder = ActorLab.Exhibits.Etcd.RangeRequest.Types.SortOrder;
using SortTarget = ActorLab.Exhibits.Etcd.RangeRequest.Types.SortTarget;

namespace ActorLab.Exhibits.Etcd;

/// <summary>What a range asks for beyond its keys: order, filters, a limit, a revision. The store itself knows key order and a limit.</summary>
internal static class EtcdRanges
{
    /// <summary>
    /// How many the store looks up; 0 for all. Where an order or a filter was asked for, the limit counts afterwards. Sorting by a target
    /// without an order is the exception, as it is in etcd: it sorts only what the limit let through, and one more.
    /// </summary>
    /// <exception cref="Grpc.Core.RpcException">There is no such order or target.</exception>
    public static int StoreLimit(RangeRequest request) => !Enum.IsDefined(request.SortOrder) || !Enum.IsDefined(request.SortTarget)
        ? throw EtcdErrors.Of(EtcdErrors.InvalidSort)
        : request.Limit is <= 0 or >= int.MaxValue || IsArranged(request) ? 0
        : (int)request.Limit + (request.SortTarget == SortTarget.Key ? 0 : 1);

    /// <summary>Whether the front cuts off what it arranged, and needs no values to know which: they can be read afterwards, in one command.</summary>
    public static bool KeysTellWhich(RangeRequest request) =>
        IsArranged(request) && request.Limit is > 0 and <= EtcdRequests.MostSteps && !request.KeysOnly && request.SortTarget != SortTarget.Value;

    /// <summary>Filters, sorts and cuts what the store found.</summary>
    public static (IEnumerable<KvItem> Found, bool More) Arrange(RangeRequest request, KvResult.Items items)
    {
        if (!IsArranged(request) && request.SortTarget == SortTarget.Key)
        {
            return (items.Found, !request.CountOnly && items.Found.Count < items.Count);
        }

        var kept = items.Found.Where(item =>
            IsWithin(item.Modified, request.MinModRevision, request.MaxModRevision)
            && IsWithin(item.Created, request.MinCreateRevision, request.MaxCreateRevision));
        var sorted = (request.SortTarget switch
        {
            SortTarget.Version => Sort(kept, item => item.Writes, request.SortOrder),
            SortTarget.Create => Sort(kept, item => item.Created, request.SortOrder),
            SortTarget.Mod => Sort(kept, item => item.Modified, request.SortOrder),
            SortTarget.Value => Sort(kept, item => item.Value, request.SortOrder, StringComparer.Ordinal),
            _ => Sort(kept, item => item.Key, request.SortOrder, StringComparer.Ordinal),
        }).ToList();
        return request.Limit > 0 && sorted.Count > request.Limit ? (sorted.Take((int)request.Limit), true) : (sorted, false);
    }

    /// <summary>All ranges of a transaction and of those within it.</summary>
    public static IEnumerable<RangeRequest> Of(TxnRequest request) => request.Success.Concat(request.Failure).SelectMany(step => step.RequestCase switch
    {
        RequestOp.RequestOneofCase.RequestRange => [step.RequestRange],
        RequestOp.RequestOneofCase.RequestTxn => Of(step.RequestTxn),
        _ => Enumerable.Empty<RangeRequest>(),
    });

    /// <summary>The store has the newest revision only, as etcd has after a compaction.</summary>
    /// <param name="request">What may name a revision.</param>
    /// <param name="current">The one that was read, in etcd's counting.</param>
    /// <exception cref="Grpc.Core.RpcException">It named another.</exception>
    public static void RequireRevision(RangeRequest request, long current)
    {
        if (request.Revision > 0 && request.Revision != current)
        {
            throw EtcdErrors.Of(request.Revision > current ? EtcdErrors.FutureRevision : EtcdErrors.Compacted);
        }
    }

    private static bool IsArranged(RangeRequest request) => request.SortOrder != SortOrder.None
        || request.MinModRevision != 0 || request.MaxModRevision != 0 || request.MinCreateRevision != 0 || request.MaxCreateRevision != 0;

    /// <summary>Keys that sort alike stay in the order of keys.</summary>
    private static IOrderedEnumerable<KvItem> Sort<T>(
        IEnumerable<KvItem> items, Func<KvItem, T> by, SortOrder order, IComparer<T>? comparer = null) =>
        order == SortOrder.Descend ? items.OrderByDescending(by, comparer) : items.OrderBy(by, comparer);

    private static bool IsWithin(long revision, long least, long most) =>
        EtcdRevisions.FromStore(revision) >= least && (most == 0 || EtcdRevisions.FromStore(revision) <= most);
}
