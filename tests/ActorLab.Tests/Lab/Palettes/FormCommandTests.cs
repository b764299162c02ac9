using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

public sealed class FormCommandTests
{
    private static readonly LabScenario Raft = AlgorithmIndex.FindForm("raft")!;

    private static NodeStatus StatusWith(params RoleStatus[] roles) =>
        new("n1", 3, 1, 1, "lab", "", "Up", [], null, [], roles, 0, null!);

    [Fact]
    public void An_election_that_another_one_won_is_a_failure()
    {
        Assert.Null(AnswerText.Won("n2", before: 3, leader: null));
        Assert.Null(AnswerText.Won("n2", before: 3, new LeaderInTerm("n1", 3)));
        Assert.Equal("n2 leads term 4", AnswerText.Won("n2", before: 3, new LeaderInTerm("n2", 4)));
        var failure = Assert.Throws<CommandFailed>(() => AnswerText.Won("n2", before: 3, new LeaderInTerm("n1", 4)));
        Assert.Equal("n2 did not win: n1 leads term 4.", failure.Message);
    }

    [Fact]
    public void The_reason_is_that_of_the_role_that_halted()
    {
        var client = new RoleStatus("raft", "n1/client", 3, true, false, null);
        Assert.Null(NodeSurvey.HaltOf(StatusWith(client), "raft"));
        Assert.Equal("The disk is full.",
            NodeSurvey.HaltOf(StatusWith(client, new RoleStatus("raft", "n1/server", 3, false, true, "The disk is full.")), "raft"));
        Assert.Equal("n1/server is halted.",
            NodeSurvey.HaltOf(StatusWith(client, new RoleStatus("raft", "n1/server", 3, false, true, null)), "raft"));
    }

    [Theory]
    [InlineData("add", "raft add n4", "raft add needs server: who joins. Example: raft add n4")]
    [InlineData("remove", "raft remove n4", "raft remove needs server: who leaves. Example: raft remove n4")]
    [InlineData("transfer", "raft transfer n3", null)]
    public void A_change_of_the_members_names_its_server_by_place_or_by_name(string name, string example, string? sentence)
    {
        var command = new OperationCommands(null!, null!, null!, null!, null!).For(Raft, Raft.Operations.First(kind => kind.Name == name));
        Assert.Equal(example, command.Example);
        Assert.Equal(sentence, (Record.Exception(() => Bind([])) as BadInput)?.Message); // a leader finds somebody itself
        var server = command.Parameters[0].Name;
        Assert.Equal("n4", Bind(new() { [server] = ["n4"] }).Get<string>(server));
        Assert.True(command.Parameters[0].Positional);

        Arguments Bind(Dictionary<string, IReadOnlyList<string>> given) => ArgumentBinder.Bind("raft", command, given, ["n1", "n4"]);
    }

    [Theory]
    [InlineData("raft", "members", 11, "members=11 names n1 twice: write the number of each node once, such as members=123 for n1, n2 and n3.")]
    [InlineData("raft", "members", 1231, "members=1231 names n1 twice")]
    [InlineData("raft", "members", 0, "members=0 names no nodes")]
    [InlineData("raft", "members", 14, "The members must be 1 to 9 of the servers n1, n2, n3, not n1, n4.")]
    [InlineData("paxos", "acceptors", 335, "acceptors=335 names n3 twice")]
    public void A_node_is_a_member_once(string scenario, string parameter, int digits, string sentence)
    {
        var request = new ScenarioRequest(
            ["n1", "n2", "n3"], new Dictionary<string, int> { [parameter] = digits }, new HoconSettings(LabHocon.Defaults()));
        var refusal = Assert.Throws<FormatException>(() => AlgorithmIndex.FindForm(scenario)!.Build(request));
        Assert.StartsWith(sentence, refusal.Message, StringComparison.Ordinal);
    }
}
