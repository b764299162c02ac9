using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Tests.Applications;

public sealed class AppWatchTests
{
    private const long Second = 1_000_000;

    private static readonly SeenCluster[] Whole = [Sees("n1", "n1", "n2"), Sees("n2", "n1", "n2")];
    private static readonly SeenCluster[] Split = [Sees("n1", "n1"), Sees("n2", "n2")];

    private AppWatch _watch = new(new NodeJudges(), startsEmpty: true);
    private long _now;

    private RunFinding Writes => _watch.Verdicts(_now)[1];

    private RunFinding OneCluster => _watch.Verdicts(_now)[2];

    private RunFinding Recovered => _watch.Verdicts(_now)[3];

    [Theory]
    [InlineData("add", null, null, "“add” got")]
    [InlineData("add", "n2", null, "“add” on n2 got")]
    [InlineData("add", null, "b", "“add” for b got")]
    public void An_outage_is_undecided_and_then_broken(string kind, string? node, string? key, string words)
    {
        bool IsLost(WatchedRequest request) =>
            request.Kind == kind && request.Node == (node ?? request.Node) && request.Key == (key ?? request.Key);
        Load(5, _ => false);
        Assert.Equal(VerdictKind.Holds, Recovered.Verdict);
        Load(39, IsLost);
        Assert.Equal(VerdictKind.Undecided, Recovered.Verdict);
        Load(3, IsLost);
        Load(60, _ => false);
        Assert.Equal(VerdictKind.Violated, Recovered.Verdict);
        Assert.Contains(words, Recovered.Sentence, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void The_time_to_recover_begins_when_the_faults_are_over_and_all_nodes_run(bool hasFaults, bool isAnyDown)
    {
        Load(5, _ => false);
        Load(300, _ => true, hasFaults, isAnyDown);
        Load(39, _ => true);
        Assert.Equal(VerdictKind.Undecided, Recovered.Verdict);
        Load(11, _ => false);
        Assert.Equal(VerdictKind.Holds, Recovered.Verdict);
    }

    [Fact]
    public void What_has_never_answered_has_not_failed_to_recover()
    {
        Assert.Equal(VerdictKind.NotJudged, Recovered.Verdict);
        Load(300, _ => true);
        Assert.Equal(VerdictKind.Undecided, Recovered.Verdict);
    }

    [Fact]
    public void A_kind_that_waits_for_its_first_answer_is_not_green()
    {
        Load(5, _ => false);
        var first = _watch.Begin(new("n1", "") { Kind = "ticket" }, _now);
        Assert.Equal(VerdictKind.Undecided, Recovered.Verdict);
        _watch.End(first, _now, Outcome.Ok, "");
        Assert.Equal(VerdictKind.Holds, Recovered.Verdict);
    }

    [Fact]
    public void One_lost_request_is_no_outage_and_no_evidence()
    {
        Load(5, _ => false);
        Add(1, Outcome.Unknown);
        Assert.Equal(VerdictKind.NotJudged, Recovered.Verdict);
    }

    [Fact]
    public void Nothing_holds_without_evidence()
    {
        Read(0L);
        Add(5);
        Assert.DoesNotContain(_watch.Verdicts(_now).Except([Recovered]), verdict => verdict.Verdict == VerdictKind.Holds);
    }

    [Theory]
    [InlineData(4, false)]
    [InlineData(5, true)]
    [InlineData(8, true)]
    [InlineData(9, false)]
    public void A_counter_has_its_acknowledged_adds_and_may_have_the_others(long value, bool holds)
    {
        Look(Whole);
        Add(5);
        Add(3, Outcome.Unknown);
        Read(value);
        Assert.Equal(holds ? VerdictKind.Holds : VerdictKind.Violated, Writes.Verdict);
    }

    [Fact]
    public void A_read_may_miss_an_add_that_overlaps_it()
    {
        Look(Whole);
        Add(5);
        var read = _watch.Begin(new("n1", "read") { Kind = "read", Key = "a" }, ++_now);
        Add(3);
        _watch.End(read, ++_now, Outcome.Ok, "5", 5L);
        Assert.Equal(VerdictKind.Holds, Writes.Verdict);
    }

    [Fact]
    public void A_stale_read_from_a_node_that_slept_through_its_downing_is_only_a_doubt()
    {
        Add(5);
        Look([Sees("n1", "n1", "n2"), Sees("n2", "n2")]);
        Read(0L);
        Assert.Equal(VerdictKind.Undecided, Writes.Verdict);
        Read(5L);
        Assert.Equal(VerdictKind.Holds, Writes.Verdict);
    }

    [Fact]
    public void Old_data_is_no_error_and_hides_no_later_loss()
    {
        _watch = new(new NodeJudges(), startsEmpty: false);
        Look(Whole);
        Add(5);
        Read(105L);
        Assert.Equal(VerdictKind.Holds, Writes.Verdict);
        Add(3);
        Read(105L);
        Read(108L);
        Assert.Equal(VerdictKind.Violated, Writes.Verdict);
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 100)]
    public void A_counter_that_is_too_high_stays_undecided_if_others_may_have_added(bool startsEmpty, long initial)
    {
        _watch = new(new NodeJudges(), startsEmpty, hasOtherClients: true);
        Look(Whole);
        Add(5);
        Read(initial + 5);
        Add(3, Outcome.Unknown);
        Read(initial + 8);
        Assert.Equal(VerdictKind.Holds, Writes.Verdict);
        Read(initial + 9);
        Add(3, Outcome.Unknown);
        Read(initial + 9);
        Assert.Equal(VerdictKind.Undecided, Writes.Verdict);
    }

    [Fact]
    public void An_element_is_lost_once_the_replicas_have_had_their_time()
    {
        _watch = new(new NodeJudges(), startsEmpty: false, TimeSpan.FromSeconds(40));
        Look(Whole);
        Add(7, isOfSet: true);
        Read(new long[] { 1, 7 });
        Assert.Equal(VerdictKind.Holds, Writes.Verdict);
        Read(new long[] { 1 });
        Assert.True(_watch.IsInDoubt("a"));
        Look(Whole, afterSeconds: 40);
        Read(new long[] { 1 });
        Assert.Equal(VerdictKind.Violated, Writes.Verdict);
        Assert.Contains("element 7 is lost", Writes.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_two_clusters_that_outlast_the_faults_are_broken()
    {
        Look(Whole);
        Assert.Equal(VerdictKind.Holds, OneCluster.Verdict);
        Look(Split, hasFaults: true);
        Look(Split, afterSeconds: 100);
        Assert.Equal(VerdictKind.Undecided, OneCluster.Verdict);
        Look(Split, afterSeconds: 20);
        Look(Whole);
        Assert.Equal(VerdictKind.Violated, OneCluster.Verdict);
    }

    [Fact]
    public void A_cluster_that_waits_is_undecided_however_long_it_takes()
    {
        SeenCluster[] waiting = [new("n1", [new("n1", "Up", true), new("n2", "Up", false)]), Sees("n3"), new("n4", null)];
        Look(waiting);
        Look(waiting, afterSeconds: 3_600);
        Assert.Equal((VerdictKind.Undecided, "n1 sees n2 as unreachable."), (OneCluster.Verdict, OneCluster.Sentence));
    }

    [Fact]
    public void An_hour_keeps_its_totals_and_only_its_last_minutes()
    {
        for (var second = 0; second < 3_600; second++)
        {
            Look(Whole, afterSeconds: 1);
            Add(1, second < 45 ? Outcome.Unknown : Outcome.Ok);
            Add(1, second < 45 ? Outcome.Failed : Outcome.Ok);
        }

        Assert.Equal("7,110 requests answered and 90 lost, with 45 s of outage.", _watch.Requests.Summary);
        Assert.Equal((90, 30), (_watch.Requests.Periods.Length, _watch.Requests.Last.Length));
    }

    private static SeenCluster Sees(string node, params string[] up) => new(node, [.. up.Select(name => new SeenMember(name, "Up", true))]);

    private void Look(SeenCluster[] views, int afterSeconds = 0, bool hasFaults = false) =>
        _watch.Look(_now += afterSeconds * Second, views, hasFaults, isAnyDown: false);

    private void Add(long value, Outcome outcome = Outcome.Ok, bool isOfSet = false) =>
        Send(new("n2", "add") { Kind = "add", Key = "a", Adds = value, IsOfSet = isOfSet }, outcome);

    private void Read(object reply) => Send(new("n1", "read") { Kind = "read", Key = "a" }, Outcome.Ok, reply);

    private void Send(WatchedRequest request, Outcome outcome, object? reply = null) =>
        _watch.End(_watch.Begin(request, ++_now), ++_now, outcome, "", reply);

    /// <summary>Each second, both nodes get a visit, and an addition to each of two keys.</summary>
    private void Load(int seconds, Func<WatchedRequest, bool> isLost, bool hasFaults = false, bool isAnyDown = false)
    {
        for (var second = 0; second < seconds; second++)
        {
            _watch.Look(_now += Second, Whole, hasFaults, isAnyDown);
            foreach (var (node, key) in Whole.SelectMany(_ => new[] { null, "a", "b" }, (view, key) => (view.Node, key)))
            {
                var request = new WatchedRequest(node, "") { Kind = key is null ? "visit" : "add", Key = key, Adds = 1 };
                Send(request, isLost(request) ? Outcome.Unknown : Outcome.Ok);
            }
        }
    }
}
