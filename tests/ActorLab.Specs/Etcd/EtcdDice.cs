using ActorLab.Exhibits.Etcd;
using Google.Protobuf;
using SortOrder = ActorLab.Exhibits.Etcd.RangeRequest.Types.SortOrder;
using SortTarget = ActorLab.Exhibits.Etcd.RangeRequest.Types.SortTarget;
using Target = ActorLab.Exhibits.Etcd.Compare.Types.CompareTarget;

namespace ActorLab.Specs.Etcd;

/// <summary>
/// Requests of etcd's API from a seed: on few keys, so that they meet, and with wrong ones among them. What docs/reference/etcd.md says is different
/// or not served is not asked for.
/// </summary>
internal sealed class EtcdDice(int seed)
{
    /// <summary>Eleven: etcd keeps what sorts alike in the order of keys only where there are few.</summary>
    private static readonly string[] Keys = ["a", "a/1", "a/2", "a/10", "ab", "b", "b b", "c", "é", "日本", "\u0001"];

    private static readonly string[] Values = ["", "1", "2", "10", "ä"];

    private readonly Random _random = new(seed);

    /// <summary>Whether something happens that happens once in so many times.</summary>
    public bool Once(int times) => _random.Next(times) == 0;

    /// <param name="revision">The newest.</param>
    public (string Method, IMessage Request) Next(long revision) => _random.Next(20) switch
    {
        < 6 => ("KV/Range", Range(Once(12) ? revision + _random.Next(-2, 3) : 0)),
        < 11 => ("KV/Put", Put()),
        < 13 => ("KV/DeleteRange", Delete()),
        < 18 => ("KV/Txn", Txn(revision, 2)),
        18 => ("Maintenance/Status", new StatusRequest()),
        _ => Once(2) ? ("Cluster/MemberList", new MemberListRequest()) : ("Maintenance/Alarm", new AlarmRequest()),
    };

    private RangeRequest Range(long revision)
    {
        var (key, end) = Span();
        var range = new RangeRequest
        {
            Key = key,
            RangeEnd = end,
            Revision = Math.Max(revision, 0),
            Limit = Once(2) ? _random.Next(-1, 5) : 0,
            Serializable = Once(4),
            KeysOnly = Once(4),
            CountOnly = Once(8),
            SortOrder = (SortOrder)(Once(2) ? _random.Next(3) : 0),
            SortTarget = (SortTarget)(Once(2) ? _random.Next(5) : 0),
        };
        if (Once(6))
        {
            (range.MinModRevision, range.MaxModRevision) = (_random.Next(20), Once(2) ? _random.Next(400) : 0);
            (range.MinCreateRevision, range.MaxCreateRevision) = (_random.Next(20), Once(2) ? _random.Next(400) : 0);
        }

        return range;
    }

    private PutRequest Put()
    {
        var put = new PutRequest { Key = Key(), Value = Value(), PrevKv = Once(2) };
        return _random.Next(40) switch
        {
            0 => new PutRequest(put) { Lease = 77 }, // there is none
            1 => new PutRequest(put) { Lease = 77, IgnoreLease = true },
            2 => new PutRequest(put) { Value = ByteString.CopyFromUtf8("x"), IgnoreValue = true },
            _ => put,
        };
    }

    private DeleteRangeRequest Delete()
    {
        var (key, end) = Span();
        return new DeleteRangeRequest { Key = key, RangeEnd = Once(2) ? ByteString.Empty : end, PrevKv = Once(2) };
    }

    private TxnRequest Txn(long revision, int depth)
    {
        var many = depth == 2 && Once(40) ? 126 : 0; // two more are as many as there may be
        var txn = new TxnRequest();
        txn.Compare.AddRange(Some(3 + many, () => Compare(revision)));
        txn.Success.AddRange(Some(4 + many, () => Step(revision, depth)));
        txn.Failure.AddRange(Some(4, () => Step(revision, depth)));
        return txn;
    }

    private RequestOp Step(long revision, int depth) => _random.Next(12) switch
    {
        < 5 => new RequestOp { RequestRange = Range(0) },
        < 8 => new RequestOp { RequestPut = new PutRequest { Key = Key(), Value = Value(), PrevKv = Once(2) } },
        < 10 => new RequestOp { RequestDeleteRange = Delete() },
        10 when depth > 0 => new RequestOp { RequestTxn = Txn(revision, depth - 1) },
        _ => Once(20) ? new RequestOp() : new RequestOp { RequestRange = Range(0) },
    };

    private Compare Compare(long revision)
    {
        var (key, end) = Once(4) ? Span() : (Key(), ByteString.Empty);
        var compare = new Compare { Key = key, RangeEnd = end, Target = (Target)_random.Next(5), Result = (Compare.Types.CompareResult)_random.Next(4) };
        var number = _random.Next(3) switch { 0 => _random.Next(-1, 4), 1 => revision - _random.Next(20), _ => revision };
        switch (compare.Target)
        {
            case Target.Value:
                compare.Value = Value();
                break;
            case Target.Version:
                compare.Version = _random.Next(-1, 4);
                break;
            case Target.Create:
                compare.CreateRevision = number;
                break;
            case Target.Mod:
                compare.ModRevision = number;
                break;
            default:
                compare.Lease = _random.Next(-1, 2);
                break;
        }

        return compare;
    }

    private IEnumerable<T> Some<T>(int most, Func<T> make) => Enumerable.Range(0, most > 100 ? most + _random.Next(-3, 3) : _random.Next(most)).Select(_ => make()).ToList();

    /// <summary>One key, a prefix, all keys from one on, or the keys before another, which may come first.</summary>
    private (ByteString Key, ByteString End) Span()
    {
        var key = Key();
        return _random.Next(5) switch
        {
            0 => (key, ByteString.Empty),
            1 => (key, ByteString.CopyFrom(0)),
            2 => (ByteString.CopyFrom(0), ByteString.CopyFrom(0)),
            3 when key.Length > 0 => (key, ByteString.CopyFrom([.. key.Span[..^1], (byte)(key[^1] + 1)])),
            _ => (key, Key()),
        };
    }

    /// <summary>Sometimes none, which is refused.</summary>
    private ByteString Key() => ByteString.CopyFromUtf8(Once(80) ? "" : Keys[_random.Next(Keys.Length)]);

    private ByteString Value() => ByteString.CopyFromUtf8(Values[_random.Next(Values.Length)]);
}
