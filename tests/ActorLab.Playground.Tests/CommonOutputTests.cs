using ActorLab.BrowserPrograms;

namespace ActorLab.Tests.Playground;

/// <summary>A run is written as its lines with | between them, and so is each list of lines that must come in order.</summary>
public sealed class CommonOutputTests
{
    [Theory]
    [InlineData("The total is 3.", "The total is 3.", "The total is 3.")]
    [InlineData("Sold 3 in 0.25 s", "Sold 3 in 0.31 s", "Sold 3 in {*} s")]
    [InlineData("Order 3f25-4f89-11d3 has 2 items", "Order 9a0c-0305-e82c has 2 items", "Order {*} has 2 items")]
    [InlineData("Moved by -4 to 7", "Moved by 5 to 7", "Moved by {*} to 7")]
    [InlineData("Took 5 days", "Took 5 more days", "Took 5 {*}")]
    [InlineData("tick 1|tick 2", "tick 1|tick 2|tick 3", "tick 1|tick 2")]
    [InlineData("start|heads|end", "start|tails|end", "start|end")]
    [InlineData("start|lucky|end", "start|end", "start|end")]
    [InlineData("ok|ok|done", "ok|ok|done", "ok|ok|done")]
    [InlineData("threw 3|threw 5", "threw 1|threw 3", "threw {*} / threw {*}")]
    [InlineData("go|a 1|a 2|b 1|b 2|end", "go|b 1|b 2|a 1|a 2|end", "go|a 1|a 2|end / go|b 1|b 2|end")]
    public void Only_what_differs_between_runs_is_left_out(string first, string other, string expected)
    {
        var common = new CommonOutput([.. first.Split('|')], [[.. other.Split('|')]]);
        var chains = common.Chains([.. Enumerable.Range(0, common.Patterns.Length).Where(at => common.Patterns[at] is not null)]);
        Assert.Equal(expected, string.Join(" / ", chains.Select(chain => string.Join('|', chain.Select(at => common.Patterns[at])))));
    }
}
