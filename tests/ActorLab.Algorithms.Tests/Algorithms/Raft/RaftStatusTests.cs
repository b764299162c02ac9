using System.Text.Json.Nodes;
using ActorLab.Algorithms.Raft;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Tests.Raft;

public sealed class RaftStatusTests
{
    private static readonly JsonObject Leading = new() { ["role"] = "leader", ["term"] = 7 };

    private static RoleReport Server(string node, JsonObject? facts, string? halt = null) =>
        new(node, Cell.Good("running"), IsRunning: true, facts, halt);

    [Fact]
    public void A_halted_server_is_no_silent_one()
    {
        Assert.Equal(Cell.Bad("halted"), RaftStatus.Row(Server("n1", null, "The disk is full."), null, null)[1]);
        Assert.Equal(Cell.Dim("no answer"), RaftStatus.Row(Server("n1", null), null, null)[1]);
    }

    [Fact]
    public void The_process_matters_only_where_it_does_not_run() =>
        Assert.Equal(Cell.Warn("paused"), RaftStatus.Row(new RoleReport("n1", Cell.Warn("paused"), IsRunning: false, null, null), null, null)[1]);

    [Fact]
    public void A_halted_server_leads_nobody()
    {
        Assert.Equal(Cell.Bad("halted"), RaftStatus.Row(Server("n1", Leading, "The disk is full."), "n1", null)[1]);
        Assert.Equal(Cell.Good("leader"), RaftStatus.Row(Server("n1", Leading), "n1", null)[1]);
    }

    [Fact]
    public void Members_learners_and_servers_that_are_no_members_are_told_apart_by_the_latest_configuration()
    {
        var old = (Voters: "n1 n2 n3 n4", Learners: "");
        var now = (Voters: "n1 n2", Learners: "n3");
        Seq<RoleReport> servers =
        [
            Server("n1", Facts("follower", 9, now)), Server("n2", Facts("follower", 8, old)), Server("n3", Facts("follower", 2, old)),
            Server("n4", Facts("candidate", 7, old)), Server("n5", null),
        ];
        var members = RaftStatus.MembersOf(servers, leader: null);
        Assert.Equal<Cell>(
            ["follower", "follower", "learner", Cell.Dim("no member"), Cell.Dim("no answer")],
            servers.Select(server => RaftStatus.Row(server, null, members)[1]));
        Assert.Equal(old.Voters, RaftStatus.MembersOf(servers, leader: "n2")!.Voters);
        Assert.Null(RaftStatus.MembersOf([servers[4]], leader: null));

        static JsonObject Facts(string role, int lastIndex, (string Voters, string Learners) members) => new()
        {
            ["role"] = role,
            ["lastTerm"] = 2,
            ["lastIndex"] = lastIndex,
            ["voters"] = members.Voters,
            ["learners"] = members.Learners,
        };
    }

    [Theory]
    [InlineData("n2", null)]
    [InlineData("n3", "n3 is a learner: it can lead only after it has caught up and become a voter.")]
    [InlineData("n4", "n4 is not a member: the members are n1, n2.")]
    public void Only_a_member_stands_for_election(string node, string? refusal)
    {
        Assert.Equal(refusal, RaftStatus.WhyNotElected(node, new RaftFacts { Voters = "n1 n2", Learners = "n3" }));
        Assert.Null(RaftStatus.WhyNotElected(node, members: null)); // nobody knows better than the node itself
    }

    [Fact]
    public void In_a_terminal_of_80_columns_each_server_has_one_line()
    {
        var screen = new StringWriter { NewLine = "\n" };
        var outside = RaftStatus.Row(Server("n1", new JsonObject { ["lastIndex"] = 999 }), null, new RaftFacts());
        new TerminalRenderer(screen, TextWriter.Null, colour: false, width: 80).Show(new Output.Table(RaftStatus.Columns, [outside]));
        var lines = screen.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(5, lines.Length); // with the frame and the names
        Assert.Contains("no member", lines[3], StringComparison.Ordinal);
    }
}
