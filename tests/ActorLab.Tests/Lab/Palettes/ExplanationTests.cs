using System.Text.Json.Nodes;
using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.Raft;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Tests.Raft;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>What commands say about causes and outcomes.</summary>
public sealed class ExplanationTests
{
    private static readonly FaultPlan OneCut = FaultPlan.None.WithCuts([Link.Parse("n2>n1")]);

    [Theory]
    [InlineData("2PC", "commit", "commit")]
    [InlineData("chandy-lamport", "snapshot", "snapshot")]
    [InlineData("synod", "decree", "paxos")]
    [InlineData("paxos", "paxos", "paxos")]
    [InlineData("ping-pong", "check:ping-pong", "ping-pong")]
    [InlineData("nonsense", "nonsense", "nonsense")]
    public void Names_lead_to_the_right_scenario(string typed, string onNodes, string inChecker) =>
        Assert.Equal((onNodes, inChecker), (Aliases.Scenario(typed), AlgorithmIndex.Known.FamilyName(typed)));

    [Theory]
    [InlineData("n1", NodeLife.Stopped, "n1 went down")]
    [InlineData("n1", NodeLife.Paused, "n1 was paused")]
    [InlineData("n1", NodeLife.Running, "n1 was cut off from n2, n3")]
    [InlineData("n2", NodeLife.Unreachable, "the machine of n2 stopped answering")]
    [InlineData("n3", NodeLife.Running, null)]
    public void Only_a_fault_of_the_old_leader_explains_a_new_one(string leader, NodeLife life, string? cause) =>
        Assert.Equal(cause, LeaderWatch.FaultOf(
            new NodeInfo(leader, life, null, null, 1, null), NodeId.Range(3), OneCut.WithCuts(OneCut.Cuts.Add(Link.Parse("n1>n3")))));

    [Theory]
    [InlineData(103, "a partition ended 3 s ago")]
    [InlineData(99, "a partition is in force")]
    [InlineData(200, "there was no recent fault, so the machine may be busy")]
    public void The_machine_is_suspected_only_without_a_recent_fault(int now, string why)
    {
        const long Second = 1_000_000;
        DatedFault[] faults =
        [
            new(10 * Second, new FaultAction.Cut(OneCut.Cuts)),
            new(100 * Second, new FaultAction.Heal()),
        ];
        var record = new FaultRecord();
        foreach (var fault in faults.Where(fault => fault.At <= now * Second))
        {
            record.Add(fault.At, fault.Action);
        }

        var guess = LeaderWatch.Guess("n1", record.All, now * Second);
        Assert.Equal($"n1 was not heard in time; {why}", guess);
    }

    [Theory]
    [InlineData("n1 n2 n3", null)]
    [InlineData("n1 n2", "waiting for a majority: n1 cannot reach n2, n3")]
    public void Cuts_and_dead_nodes_add_up_to_a_missing_majority(string running, string? reason) =>
        Assert.Equal(reason, OperationSender.MissingMajority(new NodeId("n1"), NodeId.Range(3), running.Split(' '), OneCut));

    [Fact]
    public void Heartbeats_are_hidden_but_entries_and_their_acknowledgements_are_not()
    {
        var filter = new HeartbeatFilter();
        Assert.False(Hides(new RaftMessage.AppendEntries(1, 0, 0, OneServer.Entries(1), 0, 1)));
        Assert.False(Hides(new RaftMessage.AppendEntriesReply(1, true, 1, 0, 0, 1)));
        Assert.True(Hides(new RaftMessage.AppendEntries(1, 1, 1, [], 1, 2)));
        Assert.True(Hides(new RaftMessage.AppendEntriesReply(1, true, 1, 0, 0, 2)));
        Assert.False(Hides(new RaftMessage.AppendEntriesReply(1, true, 2, 0, 0, 2)));

        bool Hides(RaftMessage message) =>
            filter.Hides(new TraceLine(0, 0, "send", "n1/server", "n2/server", 0, 0, Canonical.Text(message), "raft"));
    }

    [Theory]
    [InlineData("prepared", false, "is still in doubt on n2")]
    [InlineData("committed", true, "committed on n2")]
    [InlineData("aborted", true, "aborted on n2")]
    public void Recovery_reports_the_outcome_at_the_participants(string state, bool isFinal, string outcome)
    {
        var told = CommitRecovery.Report.Describe(In("prepared"), In(state));
        Assert.Equal((isFinal, $"transaction n1.1.1 {outcome}"), (told.IsFinal, told.Lines.Single().Split(':')[0]));

        static Seq<RoleReport> In(string fact) => [new("n2", "running", true, new JsonObject { [fact] = "n1.1.1" }, null)];
    }
}
