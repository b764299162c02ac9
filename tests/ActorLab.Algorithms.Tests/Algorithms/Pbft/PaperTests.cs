using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Pbft;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Tests.Pbft;

/// <summary>One replica with real signatures, against lies that the named strategies do not tell.</summary>
public sealed class PaperTests
{
    private readonly Cast _cast = new(period: 2, signatures: true);

    [Fact]
    public void Section_4_1_a_request_that_is_ordered_twice_executes_once()
    {
        var replica = _cast.Replica(3).Gets(_cast.Committed(2, _cast.Request("a")), _cast.Committed(1, _cast.Request("a")));
        Assert.Equal((2, "a"), (replica.State.Executed, replica.State.Service.Machine.Values["k"]));
        Assert.Single(replica.Restart().Forget().Hear("n1/client", _cast.Request("a")).Sent<Reply>("n1/client"));
    }

    [Fact]
    public void Section_4_1_a_client_counts_each_replica_once_and_only_its_own_replies()
    {
        var reply = _cast[1].Sign(new Reply(0, _cast[0].Node, 1, new KvReply.Missing()));
        var client = _cast.Client().Ask(1, new KvCommand.Get("k")).Forget().Hear("n2/replica", reply).Hear("n3/replica", reply)
            .Hear("n3/replica", reply with { From = _cast[2].Node }).Hear("n3/replica", _cast[2].Sign(reply with { Client = _cast[3].Node }));
        Assert.Empty(client.Effects);
        Assert.Single(client.Hear("n3/replica", _cast[2].Sign(reply)).Effects);
    }

    [Fact]
    public void Section_4_2_a_backup_accepts_one_batch_for_a_number_even_across_a_crash() => Assert.Single(
        _cast.Replica(1).Gets(_cast.PrePrepare(0, 1, _cast.Request("a"))).Restart().Gets(_cast.PrePrepare(0, 1, _cast.Request("b"))).Sent<Prepare>("n3/replica"));

    [Fact]
    public void Section_4_2_a_batch_executes_without_a_third_write_and_survives_a_crash_as_a_certificate()
    {
        var head = _cast.PrePrepare(0, 1, _cast.Request("a"));
        var commits = _cast.All(new Commit(0, 1, head.Digest), 0, 2);
        var replica = _cast.Replica(1).Gets(head, _cast[2].Sign(new Prepare(0, 1, head.Digest)));
        var disk = replica.State.Disk;
        Assert.Single(replica.Gets(commits).Sent<Reply>("n1/client"));
        Assert.Same(disk, replica.State.Disk);

        var status = _cast[3].Sign(new Status(0, true, 0, 0));
        Assert.Single(replica.Forget().Gets(status).Sent<Committed>("n4/replica"));
        Assert.Single(replica.Restart().Forget().Gets(status).Sent<Commit>("n4/replica"));
        Assert.Equal("a", replica.Gets(commits).Expire("status").Expire("status").Restart().State.Service.Machine.Values["k"]);
    }

    [Fact]
    public void False_messages_change_nothing()
    {
        var (head, committed) = (_cast.PrePrepare(0, 1, _cast.Request("a")), _cast.Committed(1, _cast.Request("a")));
        var change = new ViewChange(1, StableCheckpoint.Initial, []);
        var certificate = new Certificate(head with { Batch = [] }, _cast.All(new Prepare(0, 1, head.Digest), 0, 1));
        PbftMessage[] lies =
        [
            _cast[1].Sign(head),
            _cast[1].Sign(head) with { From = head.From },
            head with { Batch = [_cast.Request("b")] },
            _cast.PrePrepare(0, 1, _cast.Request("a") with { Timestamp = 2 }),
            _cast[0].Sign(head with { View = -4 }),
            committed with { Batch = [] },
            committed with { Proof = committed.Proof.Take(2) },
            committed with { Proof = _cast.All(committed.Proof[0], 0, 1, 1) },
            new StableCheckpoint(2, "x", _cast.All(new Checkpoint(2, "y"), 0, 1, 2)),
            _cast[1].Sign(change with { Prepared = [certificate] }),
            _cast[2].Sign(new NewView(1, _cast.All(change, 0, 1, 2), [])),
            _cast[1].Sign(new NewView(1, _cast.All(change, 0, 1, 1), [])),
            _cast[1].Sign(new NewView(1, _cast.All(change, 0, 1, 2), [_cast.PrePrepare(1, 1)])),
        ];
        Assert.All(lies, lie => Assert.Equal(_cast.Replica(3).State, _cast.Replica(3).Gets(lie).State));
    }

    [Fact]
    public void A_busy_primary_batches()
    {
        var primary = _cast.Replica(0).Gets(Enumerable.Range(1, 5).Select(i => _cast.Request("a", i))).Gets(_cast.Committed(1, _cast.Request("a")));
        Assert.Equal([1, 1, 3], primary.Sent<PrePrepare>("n2/replica").Select(one => one.Batch.Count));
    }

    [Fact]
    public void Section_4_3_a_stable_checkpoint_replaces_the_log_and_only_its_true_pages_are_installed()
    {
        var source = _cast.Replica(0).Gets(_cast.Committed(1, _cast.Request("a")), _cast.Committed(2, _cast.Request("b", 2)));
        source.Gets(_cast.All(source.Sent<Checkpoint>("n2/replica").Single(), 1, 2)).Restart();
        Assert.Equal((2, 0), (source.State.Low, source.State.Disk.Log.Count));

        var late = _cast.Replica(3).Gets(source.State.Disk.Stable);
        while (late.Sent<Fetch>("n1/replica") is [var fetch])
        {
            var page = source.Forget().Gets(fetch).Sent<Page>("n4/replica").Single();
            late.Forget().Gets(page with { Bytes = [1] }, new Page([PbftKeys.HashOf([1])], [1]), page);
        }

        Assert.Equal("ab", late.Restart().State.Service.Machine.Values["k"]);
    }

    [Fact]
    public void Section_4_5_2_each_fruitless_view_change_doubles_the_timeout()
    {
        var replica = _cast.Replica(0).Forget()
            .Gets(Enumerable.Range(1, 3).SelectMany(view => _cast.All(new ViewChange(view, StableCheckpoint.Initial, []), 1, 2)));
        Assert.Equal([1, 2, 4], replica.Effects.OfType<Effect.StartTimer>().Select(start => start.Timer.Latest / _cast.Group.Timeout));
    }
}
