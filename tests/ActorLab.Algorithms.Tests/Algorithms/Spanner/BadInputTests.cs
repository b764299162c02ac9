using ActorLab.Core;

namespace ActorLab.Tests.Spanner;

public sealed class BadInputTests
{
    private readonly Database _db = new();

    [Theory]
    [InlineData("split g1 t", "t is outside the keys a..n of g1: it belongs to g2.")]
    [InlineData("split g1 n", "n is outside the keys a..n of g1")]
    [InlineData("split g2 n", "n is the first key of g2")]
    [InlineData("split g3 t", "g3 is a spare group")]
    [InlineData("split g9 t", "There is no group g9")]
    [InlineData("move g1 n1,n2", "at least 3 nodes")]
    [InlineData("move g1 n1,n2,n2", "at least 3 nodes")]
    [InlineData("move g1 n1,n2,n9", "There is no node n9")]
    [InlineData("move g1 n1,n2,n4", "no answer from n4, so nothing was moved")]
    [InlineData("snapshot scan 999999999999", "is in the future")]
    [InlineData("commit nobody", "There is no session nobody")]
    public void It_gets_a_sentence_and_loses_nothing(string line, string sentence)
    {
        _db.Do("run", "write alice 1; write zoe 2");
        _db.Kill("n4");
        var words = line.Split(' ');
        var refused = _db.Ask("n5", words[0], words[1..]);
        Assert.Equal(Outcome.Failed, refused.Outcome);
        Assert.Contains(sentence, refused.Reason, StringComparison.Ordinal);
        Assert.Equal("alice = 1, zoe = 2", _db.Read("scan"));
    }

    [Theory]
    [InlineData("write a 1", null, null)]
    [InlineData("scan", "soon", null)]
    [InlineData("scan", "5", "5")]
    [InlineData("scan", null, "-1")]
    public void A_malformed_snapshot_is_not_sent(string reads, string? at, string? ago) =>
        Assert.Throws<FormatException>(() => _db.Begin("n5", "snapshot", reads, at, ago));

    [Fact]
    public void A_read_before_the_oldest_version_is_refused()
    {
        var at = _db.Do("run", "write alice 1").CommittedAt;
        _db.Do("run", "write alice 2");
        _db.Pass(3);
        _db.Do("run", "write alice 3");
        _db.Pass(0.2);
        Assert.Contains("has collected its versions", _db.Ask("n5", "snapshot", "read alice", $"{at}").Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_split_freezes_nothing_while_no_spare_has_a_majority()
    {
        _db.Kill("n4");
        _db.Kill("n5");
        Assert.Equal(Outcome.Unknown, _db.Ask("n1", "split", "g1", "c").Outcome);
        Assert.Equal(Outcome.Ok, _db.Ask("n1", "run", "write kim 1").Outcome);
    }

    [Fact]
    public void A_group_does_not_claim_the_split_of_another()
    {
        _db.Do("split", "g2", "t");
        Assert.Contains("it belongs to g3", _db.Ask("n5", "split", "g1", "t").Reason, StringComparison.Ordinal);
        _db.Do("run", "add alice -1; add zoe 1");
    }

    [Fact]
    public void Old_versions_never_fill_a_range()
    {
        var overwrites = string.Join(';', Enumerable.Range(0, 50).Select(key => $"write a{key} {new string('x', 256)}"));
        for (var round = 0; round < 12; round++)
        {
            _db.Do("run", overwrites);
        }
    }

    [Fact]
    public void A_full_range_refuses_writes_and_can_be_split()
    {
        var value = new string('\u20ac', 256);
        HistoryOperation last;
        var batches = 0;
        do
        {
            var letter = (char)('a' + batches++);
            last = _db.Ask("n5", "run", string.Join(';', Enumerable.Range(0, 50).Select(key => $"write {letter}{key} {value}")));
        }
        while (last.Outcome == Outcome.Ok);

        Assert.Contains("is full", last.Reason, StringComparison.Ordinal);
        _db.Do("split", "g1", "b");
        _db.Do("run", $"write alice {value}");
        Assert.Equal((50 * (batches - 1)) + 1, _db.Do("snapshot", "scan").Rows.Count);
    }
}
