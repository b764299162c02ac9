using ActorLab.Algorithms.Transactions;

namespace ActorLab.Tests.Transactions;

public sealed class SessionTests
{
    private readonly ScriptedStore _store = new();

    [Fact]
    public void A_session_sees_its_own_changes_and_keeps_them_through_a_move()
    {
        _store.Run("write alice 1; write kim 2; write zoe 3");
        _store.Begin("a");
        _store.Do("a", "add alice 10");
        _store.Do("a", "delete kim");
        _store.Move("a-h");
        Assert.Equal("alice = 11, zoe = 3", _store.Do("a", "scan").Text);
        Assert.Equal("alice = 1, kim = 2", _store.Run("scan alice zoe").Text);
        Assert.Equal("committed", _store.Do("a", "commit").Text);
        Assert.Equal("alice = 11, zoe = 3", _store.Run("scan", node: 2).Text);
        Assert.Equal("Session a has ended: it committed.", _store.Do("a", "scan").Text);
    }

    [Fact]
    public void A_restart_keeps_a_commit_that_was_made_while_the_clock_was_ahead()
    {
        _store.Run("write kim old", node: 2);
        _store.SkewOfN2 = 1_800_000_000;
        _store.Run("write kim new", node: 2);
        _store.SkewOfN2 = 0;
        _store.Restart(2);
        Assert.Equal("kim = new", _store.Run("read kim", node: 2).Text);
    }

    [Theory]
    [InlineData(TxLevel.ReadCommitted)]
    [InlineData(TxLevel.Serializable)]
    public void A_restart_keeps_what_a_node_has_only_read(TxLevel level)
    {
        _store.SkewOfN2 = -900_000;
        _store.Run("write kim new");
        _store.Begin("early", TxLevel.ReadCommitted, node: 2);
        _store.SkewOfN2 = 1_000;
        Assert.Equal("kim = new", (level == TxLevel.ReadCommitted ? _store.Do("early", "read kim", node: 2) : _store.Run("read kim", node: 2)).Text);
        _store.SkewOfN2 = -900_000;
        _store.Restart(2);
        Assert.Equal("kim = new", _store.Run("read kim", node: 2).Text);
    }

    [Fact]
    public void A_deleted_key_makes_room_although_a_node_is_silent()
    {
        _store.IsN2CutOff = true;
        foreach (var keys in Enumerable.Range(0, KeyRange.MaxKeys).Chunk(50))
        {
            Assert.Equal("committed", _store.Run(string.Join("; ", keys.Select(key => $"write a{key} v"))).Text);
        }

        Assert.Contains("is full", _store.Run("write fresh 1").Text, StringComparison.Ordinal);
        Assert.Equal("committed", _store.Run("delete a0; delete absent").Text);
        Assert.Equal("committed", _store.Run("write fresh 1").Text);
        Assert.Contains("is full", _store.Run("write a0 again").Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(TxLevel.None, "alice = 5")]
    [InlineData(TxLevel.ReadUncommitted, "alice = nil")]
    public void Only_level_none_keeps_the_writes_of_an_abort(TxLevel level, string after)
    {
        _store.Run("add alice 5; abort", level);
        Assert.Equal(after, _store.Run("read alice").Text);
    }

    [Theory]
    [InlineData("read zoe")] // Holds up the second vote.
    [InlineData("read kim")] // Holds up nothing, so the abort comes during the commit-wait.
    public void An_abort_in_the_middle_of_a_commit_leaves_nothing(string other)
    {
        _store.Begin("a", TxLevel.StrictSerializable);
        _store.Do("a", "write alice 1");
        _store.Do("a", "write zoe 1");
        _store.Run(other, TxLevel.StrictSerializable);
        var commit = _store.Do("a", "commit");
        Assert.Equal("aborted", _store.Do("a", "abort").Text);
        _store.Pass(1);
        Assert.Equal("Session a was aborted by its user.", commit.Text);
        Assert.Equal("alice = nil, zoe = nil", _store.Run("read alice; read zoe").Text);
    }

    [Fact]
    public void A_node_that_is_back_is_not_taken_for_silent()
    {
        _store.IsN2CutOff = true;
        _store.Begin("a");
        _store.Do("a", "write alice 1");
        _store.Pass(6);
        _store.IsN2CutOff = false;
        _store.Begin("b", node: 2);
        _store.Do("b", "write bob 1", node: 2);
        _store.Pass(1);
        Assert.Equal("committed", _store.Do("b", "commit", node: 2).Text);
    }

    [Theory]
    [InlineData("text")]
    [InlineData("9223372036854775807")]
    public void A_sum_must_be_a_number_that_fits(string value) =>
        Assert.Contains("64-bit", _store.Run($"write alice {value}; add alice 1").Text, StringComparison.Ordinal);

    [Theory]
    [InlineData(1, "session b")]
    [InlineData(2, "n2.1.1")]
    public void The_loser_of_a_conflict_is_told_the_name_of_a_session_on_its_node(int node, string winner)
    {
        _store.Begin("a");
        _store.Begin("b", node: node);
        _store.Do("b", "write alice 2", node);
        _store.Do("b", "commit", node);
        Assert.Equal(
            $"Session a was aborted because {winner} changed alice after its snapshot, and the first committer wins.",
            _store.Do("a", "write alice 1").Text);
    }

    [Fact]
    public void A_deadlock_ends_when_one_side_runs_out_of_time()
    {
        _store.Begin("a");
        _store.Begin("b");
        _store.Do("a", "write alice 1");
        _store.Do("b", "write zoe 2");
        var (a, b) = (_store.Do("a", "write zoe 1"), _store.Do("b", "write alice 2"));
        Assert.StartsWith("Session a is still busy", _store.Do("a", "commit").Text, StringComparison.Ordinal);
        _store.Pass(3);
        Assert.Equal("Session a was aborted because its write zoe 1 was still waiting for b when time ran out.", a.Text);
        Assert.Equal("done", b.Text);
    }

    [Fact]
    public void Versions_stay_for_an_open_snapshot_and_go_after_it()
    {
        _store.Run("write alice 1; write bob 1");
        _store.Begin("old", node: 2);
        _store.Run("write alice 2; delete bob; scan");
        _store.Pass(2);
        Assert.Equal("alice = 1, bob = 1", _store.Do("old", "scan", node: 2).Text);
        _store.Do("old", "commit", node: 2);
        _store.Pass(2);
        Assert.Equal("2", Assert.Single(Assert.Single(_store.RangeOf("a-h").Disk.Versions).Value).Value);
        Assert.False(_store.RangeOf("a-h").IsPolling);
    }

    [Fact]
    public void A_snapshot_that_holds_back_too_much_is_refused_instead_of_answered_wrongly()
    {
        _store.Begin("old", node: 2);
        Repeat(KeyRange.MaxOldEntries + 2, _ => _store.Run("add alice 1"));
        Assert.Contains("versions have been collected", _store.Do("old", "read alice", node: 2).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_forgotten_session_does_not_let_the_logs_grow_without_end()
    {
        _store.Begin("old");
        Repeat(TxCoordinator.MaxOvertaken, _ => _store.Run("abort"));
        Assert.Contains("later transactions", _store.Do("old", "scan").Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_silent_node_loses_its_locks_and_cannot_commit_afterwards()
    {
        _store.Begin("a", node: 2);
        _store.Do("a", "write alice 1", node: 2);
        _store.IsN2CutOff = true;
        _store.Pass(6);
        Assert.Equal("committed", _store.Run("write alice 2").Text);
        _store.IsN2CutOff = false;
        Assert.Contains("locks were released", _store.Do("a", "commit", node: 2).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_prepared_writer_keeps_its_locks_and_blocks_later_snapshots_only()
    {
        _store.Begin("earlier");
        _store.Run("write alice 1", TxLevel.StrictSerializable, node: 2);
        _store.IsN2CutOff = true;
        _store.Pass(10);
        Assert.Equal("alice = nil", _store.Do("earlier", "read alice").Text);
        var later = _store.Run("read alice");
        Assert.True(later.Waits);
        _store.IsN2CutOff = false;
        _store.Pass(1);
        Assert.Equal("alice = 1", later.Text);
    }

    [Theory]
    [InlineData(TxLevel.Serializable, -900, "alice = nil")]
    [InlineData(TxLevel.StrictSerializable, -900, "alice = 1")]
    [InlineData(TxLevel.StrictSerializable, -5_000, "alice = nil")]
    public void A_slow_clock_misses_a_commit_unless_it_waited_and_the_bound_holds(TxLevel level, long skew, string seen)
    {
        _store.SkewOfN2 = skew;
        for (var write = _store.Run("write alice 1", level); write.Waits;)
        {
            _store.Pass(0.0001);
        }

        _store.Begin("a", level, node: 2);
        Assert.Equal(seen, _store.Do("a", "read alice", node: 2).Text);
    }

    [Theory]
    [InlineData("")]
    [InlineData("read")]
    [InlineData("read Alice")]
    [InlineData("add alice lots")]
    [InlineData("scan a b c")]
    public void A_bad_script_gets_a_sentence(string script) =>
        Assert.EndsWith(".", Assert.Throws<FormatException>(() => TxScript.Parse(script)).Message, StringComparison.Ordinal);

    private static void Repeat(int times, Action<int> action) => Enumerable.Range(0, times).ToList().ForEach(action);
}
