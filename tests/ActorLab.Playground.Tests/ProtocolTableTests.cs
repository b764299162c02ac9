using ActorLab.Playground;
using ActorLab.Site;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground;

/// <summary>The comparison of the protocols of agreement.</summary>
public sealed class ProtocolTableTests
{
    private static readonly Dictionary<string, Protocol> Protocols =
        Protocol.ReadAll(File.ReadAllText(Path.Combine(Repository.Root, ProtocolTable.Source))).ToDictionary(protocol => protocol.Name);

    [Theory]
    [InlineData("two-phase-commit", 2, "2 VoteRequest, 2 Vote, 2 Decide, 2 Acknowledge")]
    [InlineData("three-phase-commit", 4, "2 VoteRequest, 2 Vote, 2 Prepare, 2 Ack, 2 Decide")]
    [InlineData("paxos", 4, "2 Prepare, 2 Promise, 2 Accept, 6 Accepted")]
    [InlineData("multi-paxos", 2, "2 Accept, 2 Accepted, 2 Chosen")]
    [InlineData("raft", 2, "4 AppendEntries, 4 AppendEntriesReply")]
    [InlineData("generals", 2, "9 Oral")]
    [InlineData("signed-generals", 2, "3 Signed")]
    [InlineData("pbft", 3, "3 PrePrepare, 9 Prepare, 12 Commit")]
    public void The_counts_are_those_that_follow_from_the_protocol(string name, int delays, string messages)
    {
        var cell = ProtocolTable.CellOf(Protocols[name], TrialFault.None);
        Assert.Equal(delays, cell.Count("delays"));
        Assert.StartsWith(messages, string.Join(", ", cell["kinds"].Texts("")), StringComparison.Ordinal);
    }

    [Fact]
    public void A_claim_that_the_runs_do_not_show_is_refused()
    {
        var claim = new TrialPlan(TrialOutcome.Decides, "", null, null, null);
        var boastful = Protocols["two-phase-commit"] with { Trials = new() { [TrialFault.Leader] = claim } };
        var refusal = Assert.Throws<InvalidOperationException>(() => ProtocolTable.CellOf(boastful, TrialFault.Leader));
        Assert.Contains("n1 is down, n2 has not decided, n3 has not decided", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public void Every_cell_opens_a_run_with_its_verdict()
    {
        var cells = BuiltSite.Json("compare/table.json").List("protocols").SelectMany(row => row!.Object("trials"));
        Assert.All(cells.Select(cell => cell.Value!), cell =>
        {
            var page = new Page().Do("open", ("saved", cell["saved"]));
            Assert.Null(page.Frame["trouble"]);
            Assert.Equal(cell.Text("outcome") == "breaks", page.Do("go", ("to", int.MaxValue)).Broken.Count > 0);
        });
    }
}
