using ActorLab.Algorithms.KeyValue;
using ActorLab.Exhibits.Etcd;
using Google.Protobuf;
using Grpc.Core;
using Pair = ActorLab.Exhibits.Etcd.KeyValue;

namespace ActorLab.Tests.Etcd;

/// <summary>Requests of etcd's API as commands of the store, and the store's results in etcd's words.</summary>
public sealed class EtcdRequestsTests
{
    [Fact]
    public void Ranges_are_read_as_etcds_clients_write_them()
    {
        Assert.Equal(new KvRange(KvRangeKind.One, "k"), RangeOf("k", ""));
        Assert.Equal(new KvRange(KvRangeKind.Prefix, "k"), RangeOf("k", "l"));
        Assert.Equal(new KvRange(KvRangeKind.Prefix, "a/"), RangeOf("a/", "a0"));
        Assert.Equal(new KvRange(KvRangeKind.Between, "k", "m"), RangeOf("k", "m"));
        Assert.Equal(new KvRange(KvRangeKind.Onwards, "k"), RangeOf("k", "\0"));
        Assert.Equal(new KvRange(KvRangeKind.Onwards, "\0"), RangeOf("\0", "\0"));

        // The end of a prefix need not be text: it is the last byte of the prefix and one.
        var prefix = ByteString.CopyFrom(0xc2, 0xbf);
        Assert.Equal(
            new KvRange(KvRangeKind.Prefix, "\u00bf"),
            ((KvStep.Read)EtcdRequests.Command(new RangeRequest { Key = prefix, RangeEnd = ByteString.CopyFrom(0xc2, 0xc0) }).Then[0]).Range);

        static KvRange RangeOf(string key, string end) => ((KvStep.Read)EtcdRequests.Command(new RangeRequest { Key = Utf8(key), RangeEnd = Utf8(end) }).Then[0]).Range;
    }

    [Fact]
    public void A_transaction_is_read_whole()
    {
        var command = EtcdRequests.Command(new TxnRequest
        {
            Compare =
            {
                new Compare { Key = Utf8("a"), Target = Compare.Types.CompareTarget.Mod, Result = Compare.Types.CompareResult.Greater, ModRevision = 7 },
                new Compare { Key = Utf8("a"), Target = Compare.Types.CompareTarget.Value, Result = Compare.Types.CompareResult.NotEqual, Value = Utf8("x") },
            },
            Success = { new RequestOp { RequestPut = new PutRequest { Key = Utf8("a"), Value = Utf8("1"), PrevKv = true } } },
            Failure = { new RequestOp { RequestDeleteRange = new DeleteRangeRequest { Key = Utf8("b") } } },
        });
        Assert.Equal(
            new KvCommand.Transact(
                [
                    new KvCompare(new KvRange(KvRangeKind.One, "a"), KvAspect.Modified, KvRelation.Greater, "", 6),
                    new KvCompare(new KvRange(KvRangeKind.One, "a"), KvAspect.Value, KvRelation.NotEqual, "x", 0),
                ],
                [new KvStep.Put("a", "1", true)],
                [new KvStep.Delete(new KvRange(KvRangeKind.One, "b"), false)]),
            command);
    }

    [Fact]
    public void Serializable_reads_may_be_stale_and_nothing_else_may()
    {
        Assert.True(EtcdRequests.Command(new RangeRequest { Key = Utf8("a"), Serializable = true }).MaybeStale);
        Assert.False(EtcdRequests.Command(new RangeRequest { Key = Utf8("a") }).MaybeStale);
        var both = new TxnRequest
        {
            Success =
            {
                new RequestOp { RequestRange = new RangeRequest { Key = Utf8("a"), Serializable = true } },
                new RequestOp { RequestRange = new RangeRequest { Key = Utf8("b"), Serializable = false } },
            },
        };
        Assert.False(EtcdRequests.Command(both).MaybeStale);
    }

    [Fact]
    public void What_etcd_refuses_is_refused_in_its_words()
    {
        var empty = new Status(StatusCode.InvalidArgument, "etcdserver: key is not provided");
        Refused(empty, () => EtcdRequests.Command(new RangeRequest { RangeEnd = Utf8("n") }));
        Refused(empty, () => EtcdRequests.Command(new DeleteRangeRequest { RangeEnd = Utf8("n") }));
        Refused(empty, () => EtcdRequests.Command(new DeleteRangeRequest { RangeEnd = Utf8("\0") }));
        Refused(empty, () => EtcdRequests.Command(new PutRequest { Value = Utf8("a") }));
        Refused(empty, () => EtcdRequests.Command(Txn(new RequestOp { RequestDeleteRange = new DeleteRangeRequest { RangeEnd = Utf8("n") } })));
        Refused(empty, () => EtcdRequests.Command(new TxnRequest { Compare = { new Compare { RangeEnd = Utf8("n") } } }));

        Refused(new(StatusCode.NotFound, "etcdserver: requested lease not found"), () => EtcdRequests.Command(new PutRequest { Key = Utf8("a"), Lease = 7 }));
        Refused(new(StatusCode.InvalidArgument, "etcdserver: invalid sort option"), () => EtcdRequests.Command(new RangeRequest { Key = Utf8("a"), SortOrder = (RangeRequest.Types.SortOrder)7 }));
        Refused(new(StatusCode.InvalidArgument, "etcdserver: key not found"), () => EtcdRequests.Command(Txn(new RequestOp())));
        var put = new RequestOp { RequestPut = new PutRequest { Key = Utf8("a") } };
        Refused(new(StatusCode.InvalidArgument, "etcdserver: duplicate key given in txn request"), () => EtcdRequests.Command(Txn(put, put)));
        Refused(
            new(StatusCode.InvalidArgument, "etcdserver: too many operations in txn request"),
            () => EtcdRequests.Command(Txn([.. Enumerable.Repeat(put, EtcdRequests.MostSteps + 1)])));

        static void Refused(Status status, Func<object> read) => Assert.Equal(status, Assert.Throws<RpcException>(read).Status);
    }

    [Fact]
    public void What_the_store_does_not_have_is_refused_with_a_sentence()
    {
        Refused("UTF-8", () => EtcdRequests.Command(new PutRequest { Key = ByteString.CopyFrom(0xff) }));
        Refused("UTF-8", () => EtcdRequests.Command(new PutRequest { Key = Utf8("a"), Value = ByteString.CopyFrom(0xff) }));
        Refused("value", () => EtcdRequests.Command(new PutRequest { Key = Utf8("a"), IgnoreValue = true }));
        Refused("must use", () => EtcdRequests.Command(new TxnRequest { Compare = { new Compare { Key = Utf8("a"), Result = (Compare.Types.CompareResult)9 } } }));
        Refused("revision", () => EtcdRequests.Command(Txn(
            new RequestOp { RequestPut = new PutRequest { Key = Utf8("a") } },
            new RequestOp { RequestRange = new RangeRequest { Key = Utf8("b"), Revision = 3 } })));

        static void Refused(string words, Func<object> read)
        {
            var refusal = Assert.Throws<RpcException>(read);
            Assert.Equal(StatusCode.InvalidArgument, refusal.StatusCode);
            Assert.Contains(words, refusal.Status.Detail);
        }
    }

    [Fact]
    public void Revisions_begin_at_1_and_a_missing_key_has_0()
    {
        var empty = KvState.Empty;
        Assert.Equal(1, Read(empty, 0).Header.Revision);
        var (one, _) = KvStore.Instance.Apply(empty, EtcdRequests.Command(new PutRequest { Key = Utf8("a") }));
        var read = Read(one, 0);
        Assert.Equal((2, 2, 2, 1), (read.Header.Revision, read.Kvs[0].CreateRevision, read.Kvs[0].ModRevision, read.Kvs[0].Version));

        // The newest revision is the only one that is there.
        Assert.Equal(read, Read(one, 2));
        Assert.Equal("etcdserver: mvcc: required revision has been compacted", Assert.Throws<RpcException>(() => Read(one, 1)).Status.Detail);
        Assert.Equal("etcdserver: mvcc: required revision is a future revision", Assert.Throws<RpcException>(() => Read(one, 3)).Status.Detail);

        static RangeResponse Read(KvState state, long revision)
        {
            var request = new RangeRequest { Key = Utf8("a"), Revision = revision };
            var reply = (KvReply.Transacted)KvStore.Instance.Apply(state, EtcdRequests.Command(request)).Reply;
            return EtcdAnswers.Range(request, reply.Results[0], new ResponseHeader { Revision = EtcdRevisions.FromStore(reply.Revision) });
        }
    }

    [Fact]
    public void Comparisons_of_revisions_are_as_if_the_store_counted_from_1()
    {
        var state = KvStore.Instance.Apply(KvState.Empty, new KvCommand.Put("a", "")).State;
        state = KvStore.Instance.Apply(state, new KvCommand.Put("b", "")).State;
        foreach (var (key, revision) in (ReadOnlySpan<(string, long)>)[("none", 0), ("a", 2), ("b", 3)])
        {
            foreach (var relation in Enum.GetValues<KvRelation>())
            {
                for (var number = -1L; number <= 4; number++)
                {
                    var compare = EtcdRevisions.Compare(new KvRange(KvRangeKind.One, key), KvAspect.Modified, relation, number);
                    var reply = (KvReply.Transacted)KvStore.Instance.Apply(state, new KvCommand.Transact([compare], default, default)).Reply;
                    var expected = relation switch
                    {
                        KvRelation.Equal => revision == number,
                        KvRelation.NotEqual => revision != number,
                        KvRelation.Less => revision < number,
                        _ => revision > number,
                    };
                    Assert.True(expected == reply.Held, $"{key}: {revision} {relation} {number}");
                }
            }
        }
    }

    [Fact]
    public void Items_are_ordered_filtered_and_cut_as_asked()
    {
        var items = new KvResult.Items([new KvItem("a", "z", 1, 9, 2), new KvItem("b", "y", 2, 2, 1), new KvItem("c", "x", 3, 8, 3)], 3);
        Assert.Equal("a b c", Keys(new RangeRequest()));
        Assert.Equal("c b a", Keys(new RangeRequest { SortOrder = RangeRequest.Types.SortOrder.Descend }));
        Assert.Equal("b c a", Keys(new RangeRequest { SortTarget = RangeRequest.Types.SortTarget.Mod }));
        Assert.Equal("c b a", Keys(new RangeRequest { SortTarget = RangeRequest.Types.SortTarget.Value }));
        Assert.Equal("b a c", Keys(new RangeRequest { SortTarget = RangeRequest.Types.SortTarget.Version }));
        Assert.Equal("a c", Keys(new RangeRequest { MinModRevision = 4 }));
        Assert.Equal("b", Keys(new RangeRequest { MinCreateRevision = 3, MaxCreateRevision = 3 }));
        var cut = EtcdAnswers.Range(new RangeRequest { SortOrder = RangeRequest.Types.SortOrder.Descend, Limit = 2 }, items, new ResponseHeader());
        Assert.Equal((2, true, 3), (cut.Kvs.Count, cut.More, cut.Count));

        string Keys(RangeRequest request) =>
            string.Join(" ", EtcdAnswers.Range(request, items, new ResponseHeader()).Kvs.Select(pair => pair.Key.ToStringUtf8()));
    }

    [Fact]
    public void Few_of_many_large_values_are_read_after_their_keys()
    {
        var last = new RangeRequest { Key = Utf8("a"), RangeEnd = Utf8("b"), Limit = 1, SortOrder = RangeRequest.Types.SortOrder.Descend };
        Assert.True(EtcdRanges.KeysTellWhich(last));
        Assert.False(EtcdRanges.KeysTellWhich(new RangeRequest(last) { Limit = 0 }), "all are wanted");
        Assert.False(EtcdRanges.KeysTellWhich(new RangeRequest(last) { SortTarget = RangeRequest.Types.SortTarget.Value }), "the order is that of the values");

        Pair[] keys = [new Pair { Key = Utf8("a2"), ModRevision = 7 }];
        Assert.Equal(
            new KvCommand.Transact(default, [new KvStep.Read(new KvRange(KvRangeKind.One, "a2"), 0, false, false)], default),
            EtcdRequests.Values(keys, false));
        Assert.False(EtcdAnswers.Fill(keys, [new KvResult.Items([], 0)]), "it was removed");
        Assert.False(EtcdAnswers.Fill(keys, [new KvResult.Items([new KvItem("a2", "new", 1, 7, 2)], 1)]), "it was written");
        Assert.True(EtcdAnswers.Fill(keys, [new KvResult.Items([new KvItem("a2", "old", 1, 6, 1)], 1)]));
        Assert.Equal("old", keys[0].Value.ToStringUtf8());
    }

    private static TxnRequest Txn(params RequestOp[] steps) => new() { Success = { steps } };

    private static ByteString Utf8(string text) => ByteString.CopyFromUtf8(text);
}
