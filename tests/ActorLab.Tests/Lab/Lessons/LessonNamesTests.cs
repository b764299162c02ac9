using ActorLab.Console;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

public sealed class LessonNamesTests
{
    private static readonly PaletteSet Palettes = new(
    [
        new Palette("node", "Nodes.", [new Command("kill", "Kills.") { Parameters = [Parameter.Node("node", "which")] }]),
        new Palette("scenario", "Scenarios.", [new Command("start", "Starts.") { Parameters = [Parameter.Text("name", "which", 100)] }]),
    ]);

    [Theory]
    [InlineData("lab check lying-rafd", "Did you mean lying-raft?")]
    [InlineData("lab check increment --set lock=1 lok=1", "lok")]
    [InlineData("lab check increment --property finn", "finn")]
    [InlineData("lab simulate rafd", "rafd")]
    [InlineData("lab mutants rafd", "rafd")]
    [InlineData("lab experiment finalty", "finalty")]
    [InlineData("scenario start rafd", "rafd")]
    [InlineData("node kill n4", "n4")]
    public void A_wrong_name_is_refused_with_its_line(string command, string words)
    {
        var refusal = Assert.Throws<BadInput>(() => LessonNames.RequireKnown(LessonOf($"do: {command}"), Palettes));
        Assert.StartsWith("The lesson mine, line 4: ", refusal.Message, StringComparison.Ordinal);
        Assert.Contains(words, refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("do: node kill n4\nsee: Unknown node")]
    [InlineData("do: node kill n3\nsee: {dead}\ndo: node kill {dead}")]
    [InlineData("do: lab check locks")]
    [InlineData("do: scenario start multi-paxos")]
    public void What_can_come_true_is_accepted(string lines) => LessonNames.RequireKnown(LessonOf(lines), Palettes);

    [Fact]
    public void A_word_that_is_not_yet_known_is_shown_as_dots()
    {
        var state = LessonState.Begin(LessonOf("do: raft status\nsee: {second} leads\ndo: node kill {second}"), null);
        Assert.Equal("node kill …", (string?)LessonJson.Of(state, null)["commands"]![1]);
        state = state with { Values = state.Values.Set("second", "n2") };
        Assert.Equal("node kill n2", (string?)LessonJson.Of(state, null)["commands"]![1]);
    }

    private static LessonPlan LessonOf(string lines) =>
        LessonFile.Parse("mine", $"title: Mine\nnodes: 3\nstep: One\n{lines}\nwhy: Because.", "mine");
}
