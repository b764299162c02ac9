using ActorLab.Controller;
using ActorLab.Lab;

namespace ActorLab.Tests.Lab;

public sealed class SuggestionTests
{
    [Theory]
    [InlineData("raft", 5, "sqlite", "n3", "raft put greeting hello, raft status, node kill n1, partition isolate n2")]
    [InlineData("raft", 2, "sqlite", "", "raft put greeting hello, raft status, partition isolate n2, partition heal")]
    [InlineData("raft", 1, "sqlite", "", "raft put greeting hello, raft status, node restart n1")]
    [InlineData("raft", 1, "memory", "", "raft put greeting hello, raft status, node list")]
    [InlineData("commit", 1, "sqlite", "", "commit status, node restart n1")]
    [InlineData("tickets", 3, "sqlite", "n1,n2", "tickets take bakery, tickets status, node restart n3")]
    [InlineData("tickets", 3, "sqlite", "", "tickets take bakery, tickets status, node kill n1, partition isolate n2")]
    [InlineData("tx", 2, "sqlite", "", "tx bank, tx status, node restart n2")]
    public void Without_a_lesson_that_fits_a_lab_suggests_what_leaves_some_nodes_running(
        string scenario, int nodes, string store, string without, string expected) =>
        Assert.Equal(expected, string.Join(", ", For(scenario, nodes, store, without)));

    [Theory]
    [InlineData("raft", "", "raft put colour blue, raft get colour --node n3, raft transfer n1, node kill n1, raft status")]
    [InlineData("raft", "n1", "raft put colour blue, raft get colour --node n3")]
    [InlineData("hybrid", "",
        "clocks skew n2 400ms, hybrid send n1 --node n2, hybrid event --node n1, clocks skew n2 5m, hybrid send n1 --node n2")]
    public void A_lab_suggests_the_first_commands_of_its_lesson(string scenario, string without, string expected) =>
        Assert.Equal(expected, string.Join(", ", For(scenario, 5, "sqlite", without)));

    [Fact]
    public void In_the_usual_lab_every_scenario_with_a_lesson_suggests_only_its_commands() =>
        Assert.All(AlgorithmIndex.Course.All.Select(AlgorithmIndex.Course.ScenarioOf).OfType<string>().Distinct(), scenario =>
            Assert.Subset(
                AlgorithmIndex.Course.Of(scenario)!.Commands.Select(command => Aliases.FullName(command.Line)).ToHashSet(),
                For(scenario, 5, "sqlite", "").ToHashSet()));

    private static IEnumerable<string> For(string scenario, int nodes, string store, string without) => Suggestions.For(
        new UpOptions
        {
            Shape = new LabShape(nodes, store),
            Data = "",
            Run = [scenario],
            Without = without == "" ? [] : without.Split(','),
        },
        hasResolver: scenario == "tx");
}
