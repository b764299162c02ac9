using Xunit.Abstractions;

namespace ActorLab.Tests.Playground;

/// <summary>What the page says about its Akka cluster, against what was done to that cluster.</summary>
[Trait("Tier", "CI")]
public sealed class ExplanationTests(PageProcess cluster, ITestOutputHelper output) : IClassFixture<PageProcess>
{
    private const string Resolver = "akka.cluster.split-brain-resolver";

    private const string LeaseMajority = $"""
        {Resolver}.active-strategy = lease-majority
        {Resolver}.lease-majority.lease-implementation = akka.coordination.lease.kubernetes
        """;

    [Fact]
    public async Task Two_crashes_in_a_row_are_no_broken_link() => Assert.Matches(
        "event: n1 .* downs n4, n5. n5 is unreachable itself, but its last report, that it cannot reach n4, still stands.",
        await Transcript(new(5, "", 50, new(12, "node kill n4"), new(22, "node kill n5"))));

    [Fact]
    public async Task A_broken_link_is_told_by_the_reports_of_its_ends() => Assert.Matches(
        "downs n1, n3. n1 and n3 have reported each other as unreachable.",
        await Transcript(new(4, "", 40, new TypedLine(12, "partition one-way 'n1>n3,n3>n1'"))));

    [Fact]
    public async Task Under_lease_majority_each_side_says_whether_it_got_the_lease() => Assert.Matches(
        "(?s)n2 cannot reach n1; its side got the lease.*n1 .*Its side did not get the lease",
        await Transcript(new(3, LeaseMajority, 45, new TypedLine(12, "partition isolate n1"))));

    [Fact]
    public async Task A_minority_survives_if_only_it_reaches_the_lease() => Assert.Matches(
        "(?s)prints: .*lease.*n2 and n3 are cut off from the store of the leases.*n1 cannot reach n2, n3; its side got the lease"
        + ".*n2 .*Its side did not get the lease",
        await Transcript(new(3, LeaseMajority, 50, new(12, "partition split n1,lease|n2,n3"), new(13, "partition show"))));

    [Fact]
    public async Task Shards_stop_when_their_lease_is_lost_and_return_with_it() => Assert.Matches(
        "(?s)cut off from the store of the leases.*buffer.*types: partition heal.*The cluster has nothing to wait for",
        await Transcript(new(
            3, """
            akka.cluster.sharding { use-lease = shards, lease-retry-interval = 1s }
            shards { heartbeat-timeout = 6s, heartbeat-interval = 1s, lease-operation-timeout = 1s }
            """, 45, new(12, "partition isolate lease"), new(30, "partition heal"))));

    [Theory]
    [InlineData("bank restart", true)]
    [InlineData("bank restart --fresh", false)]
    public async Task A_remembered_entity_returns_after_all_nodes_have_restarted(string restart, bool returns)
    {
        var transcript = await Transcript(new(
            3, "akka.cluster.sharding.remember-entities = on", 61,
            new(12, "bank deposit zed 5"), new(15, restart), new(60, "cluster-sharding follow-entity accounts zed")));
        Assert.Matches(returns ? @"zed lives on n\d" : "zed lives on no node", transcript);
    }

    [Fact]
    public async Task The_countdown_names_the_role_and_the_rule_for_ties() => Assert.Matches(
        "says: .*downs its own side in 20 s.* of the role back: n2 reaches 1 of 2, and a tie goes to the side with the lowest address, n1",
        await Transcript(new(
            2, $"akka.cluster.roles = [back]\n{Resolver}.keep-majority.role = back", 20, new TypedLine(12, "node kill n1"))));

    [Fact]
    public async Task An_unreachable_member_that_is_joining_has_a_countdown() => Assert.Matches(
        @"(?s)n4 is Joining.*says: n1 sees n4 as unreachable. If nothing changes, .* downs all members in \d+ s.*downs all: n1, n2, n3, n4",
        await Transcript(new(
            3, $"{Resolver}.active-strategy = down-all\nakka.cluster.gossip-interval = 2s", 45,
            new(15, "node add"), new(15.5, "node kill n4"))));

    [Fact]
    public async Task Regions_that_ask_another_node_than_their_coordinators_are_not_green()
    {
        var transcript = await Transcript(
            new(3, "akka.cluster { roles = [clerk], singleton.role = clerk }\nn1.akka.cluster.roles = [seed]", 115));

        Assert.Matches("The coordinator runs on n2, the oldest member with the role clerk, while the regions ask n1", transcript);
        Assert.Matches(@"(?s)\n1?\d\.\d s Recovery: Undecided(?!.*Recovery: Holds).*Recovery: Violated", transcript);
    }

    [Fact]
    public async Task A_coordinator_that_cannot_read_its_state_says_whom_it_lacks() => Assert.Matches(
        @"\n2\d\.\d s says: .*The coordinator on n1 must first read its state .* n3 runs no such sharding",
        await Transcript(new(3, "n3.akka.cluster.sharding.role = other\nakka.cluster.min-nr-of-members = 3", 30)));

    [Fact]
    public async Task A_coordinator_whose_manager_has_failed_to_start_is_explained() => Assert.Contains(
        "n1, should run it, but has no singleton manager for it",
        await Transcript(new(2, "akka.cluster.singleton.role = ops", 30)), StringComparison.Ordinal);

    [Fact]
    public async Task A_singleton_does_not_wait_for_a_member_that_has_handed_it_over() => Assert.Matches(
        "singleton tickets has run nowhere .* only after n2",
        await Transcript(new(3, "", 22, new(12, "node stop n1"), new(14.5, "node kill n2"))));

    [Fact]
    public async Task A_singleton_that_backs_off_after_its_journal_has_healed_is_named() => Assert.Matches(
        @"(?s)types: cluster explain.*prints: On n\d, the singleton tickets has stopped, .* its backoff supervisor starts it again",
        await Transcript(new(3, "", 30, new(12, "journal fail"), new(23, "journal heal"), new(23.5, "cluster explain"))));

    [Fact]
    public async Task A_stall_is_a_fault_and_has_its_sentence()
    {
        var transcript = await Transcript(new(1, $"{Resolver}.stable-after = 5s", 70, new TypedLine(10, "bank stall 60s")));

        Assert.Matches(@"On n1, /user/display does not keep up: \d+ messages", transcript);
        Assert.DoesNotContain("Recovery: Violated", transcript, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_hand_over_that_sticks_has_its_cause_and_the_console_has_the_whole_log_and_help()
    {
        var transcript = await Transcript(new(
            4, "", 60, new(15, "node stop n1,n2"), new(45, "log peek"), new(45, "log tail --lines 10000"), new(45, "help")));

        Assert.Matches("(?s)n1 offers it to n2, which is no longer Up.*There was no hand-over, because n1 offered it to n2", transcript);
        Assert.Matches(@"(?s)prints: \S+ s n3 error .*was stuck.*prints: 0\.\d s n1 info.*prints: .*partition", transcript);
        Assert.Matches("(?s)Recovery: Undecided.*Recovery: Holds", transcript);
    }

    [Fact]
    public async Task Uneven_shards_say_why_no_rebalance_starts() => Assert.Matches(
        "(?s)n3 has 0. No rebalance starts while the regions have different versions",
        await Transcript(new(2, "n3.akka.cluster.app-version = 9.0.0", 40, new TypedLine(30, "node add"))));

    [Fact]
    public async Task The_time_line_marks_only_the_faults_that_changed_something()
    {
        string[] lines =
            ["node start n2", "node resume n3", "partition heal", "journal heal", "link clear", "node kill n1", "node stop n2"];
        var transcript = await Transcript(new(3, "", 10, [.. lines.Select(line => new TypedLine(9, line))]));

        Assert.Equal(["kill n1", "stop n2"], transcript.Split('\n').SelectMany(line => line.Split("marks: ").Skip(1)));
        Assert.Contains("n3 is not paused", transcript, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_account_can_have_any_letters() => Assert.Matches(
        "answers: .*the new balance is 12",
        await Transcript(new(2, "", 16, new(12, "bank deposit zoë 5"), new(14, "bank deposit zoë 7"))));

    [Fact]
    public Task Explanations_are_true_under_random_faults() => Sweep(first: 1, count: 15);

    /// <summary><c>ACTORLAB_SEED</c> names the first seed.</summary>
    [Fact]
    [Trait("Tier", "Weekly")]
    public Task Explanations_are_true_under_many_random_faults() =>
        Sweep(int.TryParse(Environment.GetEnvironmentVariable("ACTORLAB_SEED"), out var first) ? first : 1, count: 80);

    private async Task<string> Transcript(ClusterScript script)
    {
        var (transcript, score) = await cluster.Play(script);
        output.WriteLine(transcript);
        Assert.Empty(score.Wrong);
        return transcript;
    }

    private async Task Sweep(int first, int count)
    {
        var scores = new List<TruthScore>();
        var wrong = new List<string>();
        foreach (var script in Enumerable.Range(first, count).Select(RandomScripts.Of))
        {
            var (transcript, score) = await cluster.Play(script);
            var mayBeMisplaced = script.Settings.Contains("singleton.role", StringComparison.Ordinal);
            if (!mayBeMisplaced && transcript.Contains("Recovery: Violated", StringComparison.Ordinal))
            {
                score.Wrong.Add("The bank was correct, and is said not to have recovered.");
            }

            scores.Add(score);
            wrong.AddRange(scores[^1].Wrong.Take(2).Select(sentence => $"{script}\n    {sentence}"));
        }

        var (predictions, outages) = (scores.Sum(score => score.Predictions), scores.Sum(score => score.Outages));
        output.WriteLine($"Seeds {first} to {first + count - 1}: {scores.Sum(score => score.Sentences)} sentences, "
            + $"{predictions} predictions, {outages} outages; {scores.Sum(score => score.Wrong.Count)} wrong.");
        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
        Assert.True(predictions > 0 && outages > 0, "Nothing was tested.");
    }
}
