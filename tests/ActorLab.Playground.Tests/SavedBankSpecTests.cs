using System.Text.RegularExpressions;
using ActorLab.Applications;
using ActorLab.BankCommands;
using ActorLab.BrowserBank;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;
using static ActorLab.Workbench.XunitVersion;

namespace ActorLab.Tests.Playground;

/// <summary>A spec of the bank asserts what its run broke. <c>.ci/saved-specs</c> runs the specs that these tests keep.</summary>
public sealed class SavedBankSpecTests
{
    private const long Second = 1_000_000;

    private static readonly Set<NodeId> Nodes = NodeId.Range(3);

    [Fact]
    public void Requests_must_be_answered_while_the_journal_is_a_little_slow()
    {
        var spec = (Played(BankProperties.Answers, Slow(200)) with { AnswersFrom = 9 * Second }).ToSpec(Two);
        Assert.Matches("(?s)DelayJournal.*ServeQueue.*HealJournals", spec.Text);
        Assert.Empty(spec.LeftOut);
        Keep(spec, "unanswered");
    }

    [Theory]
    [InlineData(700, 9)]
    [InlineData(200, 30)]
    public void No_answer_is_required_that_correct_code_may_not_give(int millis, int fromSecond) => Assert.DoesNotMatch(
        "ServeQueue", (Played(BankProperties.Writes, Slow(millis)) with { AnswersFrom = fromSecond * Second }).ToSpec(Two).Text);

    [Fact]
    public void The_partition_of_a_split_brain_lasts_until_a_side_is_downed()
    {
        const string AutoDown = "akka.cluster { downing-provider-class = \"\", auto-down-unreachable-after = 2s }";
        var cut = new FaultAction.Cut(Partition.Split(Nodes, [[Nodes[0]], Nodes.Remove(Nodes[0])]));
        var spec = (Played(BankProperties.OneInstance, new PlayedStep.Fault(Second, cut)) with { Hocon = AutoDown }).ToSpec(Two);
        Assert.Matches("(?s)IsolateAsync.*Members.Count <= 2.*AssertOneInstanceAsync.*RecoverAsync.*AssertOneInstanceAsync", spec.Text);
        Assert.Empty(spec.LeftOut);
        Keep(spec, "split");
    }

    [Fact]
    public void After_a_lasting_outage_each_kind_of_request_must_be_answered()
    {
        var spec = (Played(BankProperties.Recovery) with { Hocon = "akka.cluster.singleton-proxy.singleton-name = other" }).ToSpec(Two);
        Assert.Matches(@"(?s)RecoverAsync.*await AssertRecovery.*Deposit\(account, 1\).*TakeTickets\(1\).*branch.Visit\(\)", spec.Text);
        Assert.Empty(spec.LeftOut);
        Keep(spec, "outage");
    }

    [Fact]
    public void A_node_keeps_its_own_settings()
    {
        var settings = new BrowserCluster.NodeSettings("""
            akka.cluster.roles = [front]
            n2.akka.cluster { roles = [back, audit], gossip-interval = 500ms }
            n5.akka.cluster.roles = [late]
            """, new BranchRules());
        var spec = ClusterSpec.WithSettings(Played(BankProperties.Writes), settings).ToSpec(Two);
        Assert.Matches("""(?s) Config = .*roles = \[front].*NodeConfig.*\[n2] = .*"akka.cluster.roles = \[back, audit]",""", spec.Text);
        Assert.Equal(["the setting n5.akka.cluster.roles"], spec.LeftOut);
        Keep(spec, "roles");
    }

    [Theory]
    [InlineData(BankProperties.OneInstance)]
    [InlineData(BankProperties.WholeCluster)]
    [InlineData(BankProperties.Recovery)]
    public void A_spec_that_cannot_check_what_was_broken_fails(string property)
    {
        var spec = Played(property, new PlayedStep.LeftOut(0, "a setting")).ToSpec(Two).Text;
        Assert.Contains($"Assert.Fail(\"The saved run broke {property},", spec, StringComparison.Ordinal);
        Assert.Equal(1, Regex.Count(spec, "Left out: a setting"));
    }

    [Fact]
    public void A_leave_that_has_not_ended_is_named()
    {
        var leave = new PlayedStep.Leaving(Second);
        var end = new PlayedStep.Fault(2 * Second, new FaultAction.Stop(Nodes[0]));
        Assert.Matches("cluster leave", Assert.Single(Played(BankProperties.Writes, leave).ToSpec(Two).LeftOut));
        Assert.Empty(Played(BankProperties.Writes, leave, end).ToSpec(Two).LeftOut);
    }

    [Fact]
    public void The_properties_have_the_names_of_their_verdicts() => Assert.Equal(
        (KeptWrites.Name, SingleInstanceJudge.Name, AppJudges.WholeCluster, Recovery.Name),
        (BankProperties.Writes, BankProperties.OneInstance, BankProperties.WholeCluster, BankProperties.Recovery));

    private static PlayedBank Played(string broken, params List<PlayedStep> steps) => new(3, steps, [broken]);

    private static List<PlayedStep> Slow(int millis) =>
    [
        .. Nodes.Select(node => new PlayedStep.Fault(10 * Second, new FaultAction.Journal(node, TimeSpan.FromMilliseconds(millis)))),
        .. Nodes.Select(node => new PlayedStep.Fault(13 * Second, new FaultAction.Journal(node))),
    ];

    /// <summary>The script adds the bank's source.</summary>
    private static void Keep(SavedSpec spec, string folder) =>
        SavedSpecTests.KeepProject(folder, spec.ToProject(new Dictionary<string, string>()));
}
