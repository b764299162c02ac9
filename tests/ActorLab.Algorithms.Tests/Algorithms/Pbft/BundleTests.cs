using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Pbft;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Tests.Pbft;

/// <summary>Requests that share a signature, and results that share a reply, with real cryptography.</summary>
public sealed class BundleTests
{
    private readonly Cast _cast = new(signatures: true);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(5)]
    [InlineData(128)]
    public void Each_request_of_a_bundle_proves_itself_and_nothing_else(int count)
    {
        var (bundle, other) = (Together(count, "a"), Together(count, "b"));
        Assert.Single(bundle.DistinctBy(one => one.Signature[..88]));
        foreach (var (request, i) in bundle.Select((one, i) => (one, i)).Where(one => one.i < 5 || one.i == count - 1))
        {
            Assert.True(_cast[3].Verifies(request)); // so each lie below meets a verifier that remembers the bundle
            Request[] lies =
            [
                request with { Timestamp = 1_000 },
                request with { Operation = other[i].Operation },
                request with { From = _cast[1].Node },
                request with { Signature = other[i].Signature[..88] + request.Signature[88..] },
                request with { Signature = request.Signature[..^44] },
                request with { Signature = request.Signature + "AAAA" },
                request with { Signature = request.Signature + new string('A', 44) },
                request with { Signature = request.Signature + new string('!', 44) },
                request with { Signature = null! },
            ];
            Assert.All(lies.Concat(lies), lie => Assert.False(_cast[3].Verifies(lie) || _cast[0].Verifies(lie)));
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_remembered_inner_node_vouches_for_no_other_child(int side)
    {
        var request = Together(2, "a")[side];
        for (var timestamp = 1_000; timestamp < 1_400; timestamp++) // enough for some to land on the genuine one's place in the cache
        {
            Assert.True(_cast[3].Verifies(request));
            Assert.False(_cast[3].Verifies(request with { Timestamp = timestamp }));
        }
    }

    [Fact]
    public void A_bundle_with_one_forged_request_or_too_many_changes_nothing()
    {
        var bundle = Together(3, "a");
        Bundle[] lies = [new(bundle.Add(bundle[0] with { Timestamp = 9 })), new([null!]), new([.. Enumerable.Repeat(bundle[0], 129)])];
        Assert.All(lies, lie => Assert.Equal(_cast.Replica(0).State, _cast.Replica(0).Gets(lie).State));
        Assert.Equal(bundle, _cast.Replica(0).Gets(new Bundle(bundle.AddRange(bundle))).Sent<PrePrepare>("n2/replica").Single().Batch);
    }

    [Fact]
    public void A_client_holds_requests_until_its_last_one_is_answered_or_a_tick_has_passed()
    {
        var client = _cast.Client().Ask(1, new KvCommand.Get("a")).Ask(2, new KvCommand.Get("b")).Ask(3, new KvCommand.Get("c"));
        var first = Assert.IsType<Request>(Assert.Single(client.Sent<PbftMessage>("n1/replica")));
        var reply = new Reply(0, _cast[0].Node, first.Timestamp, new KvReply.Missing());
        client.Forget().Hear("n2/replica", _cast[1].Sign(reply)).Hear("n3/replica", _cast[2].Sign(reply)).Ask(4, new KvCommand.Get("d"));
        Assert.Equal(2, Assert.IsType<Bundle>(Assert.Single(client.Sent<PbftMessage>("n1/replica"))).Requests.Count);
        Assert.Equal(new KvCommand.Get("d"), Assert.Single(client.Forget().Expire("tick").Sent<Request>("n1/replica")).Operation);
    }

    [Theory]
    [InlineData(0, 7)]
    [InlineData(1, 8)]
    public void After_an_answer_a_busy_client_waits_for_as_many_requests_as_were_open_or_for_its_timer(int more, int sent)
    {
        var client = Enumerable.Range(1, 8).Aggregate(_cast.Client(), (role, i) => role.Ask(i, new KvCommand.Get("k")));
        var reply = new Reply(0, _cast[0].Node, client.Sent<Request>("n1/replica").Single().Timestamp, new KvReply.Missing());
        client.Forget().Hear("n2/replica", _cast[1].Sign(reply)).Hear("n3/replica", _cast[2].Sign(reply));
        Assert.Empty(client.Sent<Bundle>("n1/replica"));
        client = more == 0 ? client.Expire("gather") : client.Ask(9, new KvCommand.Get("k"));
        Assert.Equal(sent, Assert.Single(client.Sent<Bundle>("n1/replica")).Requests.Count);
    }

    [Fact]
    public void Section_5_2_the_MAC_of_a_reply_covers_all_results_and_holds_only_from_its_replica_to_its_client()
    {
        var reply = Assert.Single(_cast.Replica(1).Gets(_cast.Committed(1, Together(3, "a"))).Sent<Reply>("n1/client"));
        Assert.Equal([(2, new KvReply.Appended(2)), (3, new KvReply.Appended(3))], reply.Others);
        Assert.True(_cast[0].Verifies(reply));
        Reply[] lies =
        [
            reply with { Others = reply.Others.Skip(1) },
            _cast[2].Sign(reply) with { From = reply.From },
            reply with { From = reply.Client, Client = reply.From },
            reply with { From = new NodeId("n9"), Signature = "" },
            reply with { Signature = null! },
        ];
        Assert.All(lies, lie => Assert.False(_cast[0].Verifies(lie)));
    }

    [Fact]
    public void Large_results_go_in_separate_replies()
    {
        var reads = Enumerable.Range(2, 3).Select(i => _cast[0].Sign(new Request(i, 1, new KvCommand.Get("k")))).ToSeq();
        var replica = _cast.Replica(1).Gets(_cast.Committed(1, _cast.Request(new string('x', 200_000)))).Forget();
        Assert.Equal([2, 3, 4], replica.Gets(_cast.Committed(2, reads)).Sent<Reply>("n1/client").Select(reply => reply.Timestamp));
    }

    private Seq<Request> Together(int count, string value) =>
        _cast[0].SignTogether([.. Enumerable.Range(1, count).Select(i => new Request(i, 1, new KvCommand.Append("k", value)))]);
}
