using System.Text;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using Google.Protobuf;

namespace ActorLab.Exhibits.Etcd;

/// <summary>
/// Reads requests of etcd's API as commands of the lab's store, and refuses what etcd refuses. The store holds text: keys and values
/// that are no UTF-8, and what the store does not have, are refused with a sentence.
/// </summary>
internal static class EtcdRequests
{
    /// <summary>As etcd's own default: comparisons, or steps of one list, in one transaction.</summary>
    public const int MostSteps = 128;

    private static readonly UTF8Encoding Utf8 = new(false, throwOnInvalidBytes: true);

    public static KvCommand.Transact Command(RangeRequest request) => new(default, [Step(request)], default, request.Serializable);

    public static KvCommand.Transact Command(PutRequest request) => new(default, [Step(request)], default);

    public static KvCommand.Transact Command(DeleteRangeRequest request) => new(default, [Step(request)], default);

    public static KvCommand.Transact Command(TxnRequest request)
    {
        var steps = Step(request, MostSteps);
        if (KvOverlaps.AreIn(steps.Then) || KvOverlaps.AreIn(steps.Else))
        {
            throw EtcdErrors.Of(EtcdErrors.DuplicateKey);
        }

        var command = new KvCommand.Transact(steps.Compares, steps.Then, steps.Else);
        var ranges = EtcdRanges.Of(request).ToList();
        if (!command.OnlyReads && ranges.Any(range => range.Revision > 0))
        {
            throw EtcdErrors.Invalid("A transaction that writes reads the newest revision here: leave the revision out.");
        }

        return command with { MaybeStale = command.OnlyReads && ranges.Count > 0 && ranges.All(range => range.Serializable) };
    }

    /// <summary>Reads the values of these keys.</summary>
    public static KvCommand.Transact Values(IEnumerable<KeyValue> keys, bool maybeStale) => new(
        default, [.. keys.Select(pair => new KvStep.Read(new KvRange(KvRangeKind.One, Key(pair.Key)), 0, false, false))], default, maybeStale);

    /// <param name="request">A transaction, or one within it.</param>
    /// <param name="most">How many comparisons or steps each of its lists may have; what it has, those within it may not.</param>
    private static KvStep.Nested Step(TxnRequest request, int most)
    {
        most -= Math.Max(request.Compare.Count, Math.Max(request.Success.Count, request.Failure.Count));
        return most < 0
            ? throw EtcdErrors.Of(EtcdErrors.TooManySteps)
            : new KvStep.Nested(
                [.. request.Compare.Select(Compare)],
                [.. request.Success.Select(step => Step(step, most))],
                [.. request.Failure.Select(step => Step(step, most))]);
    }

    private static KvStep Step(RequestOp step, int most) => step.RequestCase switch
    {
        RequestOp.RequestOneofCase.RequestRange => Step(step.RequestRange),
        RequestOp.RequestOneofCase.RequestPut => Step(step.RequestPut),
        RequestOp.RequestOneofCase.RequestDeleteRange => Step(step.RequestDeleteRange),
        RequestOp.RequestOneofCase.RequestTxn => Step(step.RequestTxn, most),
        _ => throw EtcdErrors.Of(EtcdErrors.KeyNotFound),
    };

    private static KvStep.Read Step(RangeRequest request) => new(
        Range(request.Key, request.RangeEnd), EtcdRanges.StoreLimit(request), request.CountOnly,
        request.KeysOnly && request.SortTarget != RangeRequest.Types.SortTarget.Value);

    private static KvStep.Put Step(PutRequest request) => request switch
    {
        { Key.IsEmpty: true } => throw EtcdErrors.Of(EtcdErrors.EmptyKey),
        { IgnoreValue: true, Value.IsEmpty: false } => throw EtcdErrors.Of(EtcdErrors.ValueProvided),
        { IgnoreLease: true, Lease: not 0 } => throw EtcdErrors.Of(EtcdErrors.LeaseProvided),
        { Lease: not 0 } => throw EtcdErrors.Of(EtcdErrors.LeaseNotFound),
        { IgnoreValue: true } or { IgnoreLease: true } => throw EtcdErrors.Invalid("A put here always brings its value, and has no lease to keep."),
        _ => new KvStep.Put(Key(request.Key), Text(request.Value, "value"), request.PrevKv),
    };

    private static KvStep.Delete Step(DeleteRangeRequest request) => new(Range(request.Key, request.RangeEnd), request.PrevKv);

    private static KvCompare Compare(Compare compare)
    {
        var range = Range(compare.Key, compare.RangeEnd);
        var relation = compare.Result switch
        {
            Etcd.Compare.Types.CompareResult.Equal => KvRelation.Equal,
            Etcd.Compare.Types.CompareResult.NotEqual => KvRelation.NotEqual,
            Etcd.Compare.Types.CompareResult.Less => KvRelation.Less,
            Etcd.Compare.Types.CompareResult.Greater => KvRelation.Greater,
            _ => throw EtcdErrors.Invalid("A comparison must use =, !=, < or >."),
        };
        return compare.Target switch
        {
            Etcd.Compare.Types.CompareTarget.Value => new KvCompare(range, KvAspect.Value, relation, Text(compare.Value, "value"), 0),
            Etcd.Compare.Types.CompareTarget.Create => EtcdRevisions.Compare(range, KvAspect.Created, relation, compare.CreateRevision),
            Etcd.Compare.Types.CompareTarget.Mod => EtcdRevisions.Compare(range, KvAspect.Modified, relation, compare.ModRevision),
            Etcd.Compare.Types.CompareTarget.Version => new KvCompare(range, KvAspect.Writes, relation, "", compare.Version),
            Etcd.Compare.Types.CompareTarget.Lease => EtcdRevisions.Always(range, IsZero(relation, compare.Lease)),
            _ => throw EtcdErrors.Invalid("A comparison looks at value, version, create revision, mod revision or lease."),
        };
    }

    /// <summary>No key has a lease: all have lease 0.</summary>
    private static bool IsZero(KvRelation relation, long lease) => relation switch
    {
        KvRelation.Equal => lease == 0,
        KvRelation.NotEqual => lease != 0,
        KvRelation.Less => lease > 0,
        _ => lease < 0,
    };

    /// <summary>
    /// etcd's three forms: no end, for one key; a zero byte, for all keys from this one on; else the keys before the end, which
    /// clients use for prefixes too: then the end is the prefix with its last byte one higher, which need not be text.
    /// </summary>
    private static KvRange Range(ByteString key, ByteString end)
    {
        var from = Key(key);
        return end.IsEmpty ? new KvRange(KvRangeKind.One, from)
            : end.Length == 1 && end[0] == 0 ? new KvRange(KvRangeKind.Onwards, from)
            : IsPrefixOf(key, end) ? new KvRange(KvRangeKind.Prefix, from)
            : new KvRange(KvRangeKind.Between, from, Text(end, "end of the range"));
    }

    private static bool IsPrefixOf(ByteString key, ByteString end)
    {
        // Trailing bytes of 255 cannot be counted up: etcd's clients drop them first. Text has none.
        return key.Length == end.Length && key[^1] < byte.MaxValue && end[^1] == key[^1] + 1
            && key.Span[..^1].SequenceEqual(end.Span[..^1]);
    }

    private static string Key(ByteString key) => key.IsEmpty ? throw EtcdErrors.Of(EtcdErrors.EmptyKey) : Text(key, "key");

    private static string Text(ByteString bytes, string what)
    {
        try
        {
            return Utf8.GetString(bytes.Span);
        }
        catch (DecoderFallbackException)
        {
            throw EtcdErrors.Invalid($"The {what} is not valid UTF-8: the lab's store holds text.");
        }
    }
}
