using ActorLab.Console;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>Commands say what has happened, not what was asked for.</summary>
public sealed class PaletteAnswerTests
{
    [Theory]
    [InlineData(0, true, "all links are healed")]
    [InlineData(0, false, "all links will be healed")]
    [InlineData(4, true, "isolate n3: 4 of 6 one-way links are cut")]
    [InlineData(4, false, "isolate n3: 4 of 6 one-way links will be cut")]
    public void A_cut_that_a_node_has_not_confirmed_is_yet_to_come(int cuts, bool isConfirmed, string said) =>
        Assert.Equal(said, PartitionSyntax.Changed("isolate n3", cuts, all: 6, isConfirmed).Text);

    [Fact]
    public void Traces_are_saved_only_if_all_nodes_gave_theirs()
    {
        Assert.Equal("saved in cut.ndjson: n1 7, n2 9 lines", TracePalette.Saved("cut.ndjson", ["n1 7", "n2 9"], []));
        var failure = Assert.Throws<CommandFailed>(() => TracePalette.Saved("cut.ndjson", ["n1 7"], ["n2"]));
        Assert.Equal("The trace of n2 is missing or ends early; saved in cut.ndjson: n1 7 lines.", failure.Message);
    }
}
