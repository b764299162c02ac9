using ActorLab.Algorithms.Spanner;
using ActorLab.Core;

namespace ActorLab.Tests.Spanner;

public sealed class PaperTests
{
    private const string Transfer = "add alice -10; add zoe 10";
    private const string Both = "read alice; read zoe";

    private readonly Database _db = new();

    [Fact]
    public void Section_2_1_a_decision_outlives_its_coordinator()
    {
        _db.Begin("n5", "run", Transfer);
        _db.Until("n1/g1", tablet => !tablet.Coordinator.Stamps.IsEmpty);
        _db.Kill("n1");
        Assert.Equal("alice = -10, zoe = 10", _db.Read(Both));
    }

    [Fact]
    public void Section_2_1_a_vote_without_a_decision_is_aborted_when_its_coordinator_dies()
    {
        var transfer = _db.Begin("n5", "run", Transfer);
        _db.Until("n2/g2", tablet => !tablet.Range.Prepared.IsEmpty);
        _db.Kill("n1");
        Assert.Equal(Outcome.Unknown, _db.Await(transfer).Outcome);
        Assert.Equal("alice = nil, zoe = nil", _db.Read(Both));
        _db.Do("run", Transfer);
    }

    [Fact]
    public void Section_2_1_a_vote_outlives_the_leader_that_gave_it()
    {
        var transfer = _db.Begin("n5", "run", Transfer);
        _db.Until("n2/g2", tablet => !tablet.Range.Prepared.IsEmpty);
        _db.Kill("n2");
        Assert.Equal(Outcome.Ok, _db.Await(transfer).Outcome);
        Assert.Equal("alice = -10, zoe = 10", _db.Read(Both));
    }

    [Fact]
    public void Section_4_1_3_a_follower_that_is_cut_off_serves_the_past_but_not_the_present()
    {
        var at = _db.Do("run", Transfer).CommittedAt;
        _db.Pass(0.2);
        _db.Isolate("n3");
        var past = (SpannerReply)_db.Ask("n3", "snapshot", Both, $"{at}").Reply!;
        Assert.Equal($"read at {at} from n3 (follower of g1), n3 (follower of g2)", past.Summary);
        Assert.Equal("alice = -10, zoe = 10", string.Join(", ", past.Rows));
        Assert.Equal(Outcome.Failed, _db.Ask("n3", "snapshot", Both).Outcome);
    }

    [Fact]
    public void Section_4_1_4_a_snapshot_has_all_of_a_commit_or_nothing()
    {
        var at = _db.Do("run", Transfer).CommittedAt;
        Assert.Equal("alice = nil, zoe = nil", _db.Read(Both, at - 1));
        Assert.Equal("alice = -10, zoe = 10", _db.Read(Both, at));
    }

    [Fact]
    public void Section_4_1_4_a_read_only_transaction_does_not_wait_for_a_lock()
    {
        _db.Do("begin", "a");
        _db.Do("write", "a", "zoe", "1");
        Assert.Equal("zoe = nil", _db.Read("read zoe"));
        _db.Do("commit", "a");
        Assert.Equal("zoe = 1", _db.Read("read zoe"));
    }

    /// <summary>The transactional store would commit it, as if before the other writer.</summary>
    [Fact]
    public void A_transaction_whose_read_went_stale_is_aborted()
    {
        _db.Do("begin", "a");
        _db.Do("read", "a", "zoe");
        _db.Do("run", "write zoe 1");
        _db.Do("write", "a", "alice", "1");
        Assert.Equal(Outcome.Failed, _db.Ask("n5", "commit", "a").Outcome);
    }

    [Fact]
    public void A_repeated_request_runs_once()
    {
        _db.Simulation.Strike(new FaultAction.Duplicate(1));
        _db.Do("run", Transfer);
        Assert.Equal("alice = -10, zoe = 10", _db.Read(Both));

        // A second run may be wounded by the first and leave no write. It would still use up a transaction's number.
        var calm = new Database();
        calm.Do("run", Transfer);
        Assert.Equal(calm.Do("run", Transfer).Transaction, _db.Do("run", Transfer).Transaction);
    }

    [Fact]
    public void A_split_and_a_move_keep_the_old_versions()
    {
        var at = _db.Do("run", Transfer).CommittedAt;
        _db.Do("run", Transfer);
        Assert.Equal("g3 has the keys t..", _db.Do("split", "g2", "t").Summary);
        Assert.Equal("g3 is on n1, n2, n5", _db.Do("move", "g3", "n1,n2,n5").Summary);
        _db.Kill("n3");
        Assert.Equal("alice = -10, zoe = 10", _db.Read("scan", at));
        Assert.Equal("alice = -20, zoe = 20", _db.Read("scan"));
    }

    [Fact]
    public void Of_two_splits_that_want_the_last_spare_one_is_refused_and_its_keys_thaw()
    {
        long[] splits = [_db.Begin("n1", "split", "g1", "c"), _db.Begin("n2", "split", "g2", "t")];
        Assert.Equal([Outcome.Ok, Outcome.Failed], splits.Select(split => _db.Await(split).Outcome).Order());
        _db.Pass(2);
        _db.Do("run", "write kim 1; write zoe 2");
        Assert.Equal("kim = 1, zoe = 2", _db.Read("scan"));
    }
}
