using ActorLab.Core;

namespace ActorLab.Tests.Core;

/// <summary>What shapes a scenario, as users write it.</summary>
public sealed class ScenarioParameterTests
{
    private static readonly ScenarioParameter Servers = new("servers", "how many", 3, 1, 9);
    private static readonly ScenarioParameter Lossy = ScenarioParameter.Switch("lossy", "messages may vanish", isOn: true);
    private static readonly ScenarioParameter Members = ScenarioParameter.Nodes("members", "the initial members");

    [Fact]
    public void A_switch_is_on_or_off_and_a_file_keeps_1_or_0()
    {
        Assert.Equal([1, 0, 1, 0], new[] { "on", "off", "1", "0" }.Select(Lossy.Read));
        Assert.Equal(("on", "off"), (Lossy.Write(1), Lossy.Write(0)));
        var given = new ScenarioArguments("some", [Servers, Lossy], Map.Of(("servers", 5)));
        Assert.True(given.IsOn("lossy"));
        Assert.Equal(5, given["servers"]);
    }

    [Fact]
    public void Nodes_are_named_by_their_numbers()
    {
        Assert.Equal([new NodeId("n1"), new NodeId("n3"), new NodeId("n5")], Members.NodesIn(Members.Read("135")));
        Assert.Equal("all", Members.Write(Members.Default));
    }

    [Theory]
    [InlineData("servers", "five", "servers needs a whole number from 1 to 9, not \"five\".")]
    [InlineData("servers", "on", "servers needs a whole number from 1 to 9, not \"on\".")]
    [InlineData("servers", "10", "servers=10 is out of range: servers is 1 to 9.")]
    [InlineData("lossy", "2", "lossy=2 is out of range: lossy is on or off.")]
    [InlineData("lossy", "maybe", "lossy needs on or off, not \"maybe\".")]
    [InlineData("members", "0", "members=0 names no nodes: write their numbers, such as members=123 for n1, n2 and n3.")]
    [InlineData("members", "11", "members=11 names n1 twice: write the number of each node once, such as members=123 for n1, n2 and n3.")]
    [InlineData("members", "n1", "members needs the numbers of nodes, such as members=123 for n1, n2 and n3, not \"n1\".")]
    public void What_does_not_fit_is_refused_with_what_would(string name, string text, string sentence) =>
        Assert.Equal(sentence, Assert.Throws<FormatException>(() => new[] { Servers, Lossy, Members }.Single(one => one.Name == name).Read(text)).Message);
}
