using System.Xml.Linq;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Exhibits.Experiment;
using ActorLab.Workbench;

namespace ActorLab.Tests.Experiment;

public sealed class ExperimentTests
{
    [Fact]
    public void An_update_on_a_stale_read_loses_the_one_before()
    {
        CartUpdate[] updates =
        [
            Update(1, Side.Majority, []), Update(2, Side.Minority, []),
            Update(4, Side.Minority, [2]), Update(7, Side.Minority, [2, 4]), Update(8, Side.Majority, [2, 4, 7]),
            Update(9, Side.Minority, [2, 4, 7, 8], Outcome.Unknown),
        ];
        var figures = CapFigures.Of("s", false, updates, [2, 4, 7, 8], healed: 3);
        var live = new List<Output>();
        CapView.TableSoFar(new OutputWriter(live.Add), [("s", updates)], now: 3);
        Assert.Equal(
            figures.Sides.Select(side => $"{side.Attempted} {side.Answered} {side.Refused} {side.Unknown} {side.StaleReads}"),
            live.OfType<Output.Table>().Single().Rows.Select(row => string.Join(' ', row.Take(2..7).Select(cell => cell.Text))));
        Assert.Equal([new(Side.Majority, 1, 1, 0, 0, 0, 1, 0), new SideFigures(Side.Minority, 1, 1, 0, 0, 1, 0, 1.5)], figures.Sides);
        Assert.Equal("It gave up consistency: during the partition it answered all 2 updates, with 1 stale read and 1 lost update.", figures.Sentence);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Updates_without_an_answer_are_neither_stale_nor_lost(bool merges)
    {
        var refused = new CartUpdate(new Visit(2, "cart", Side.Minority, true), new TimedCall(2, 2.5, new StoreReply(Outcome.Failed)), null);
        var figures = CapFigures.Of(
            "s", merges, [Update(0, Side.Majority, []), Update(1, Side.Minority, [0], Outcome.Unknown), refused, Update(4, Side.Majority, [0])], [0, 4], healed: 3);
        Assert.Equal(VerdictKind.Holds, figures.Verdict);
        Assert.Equal(new SideFigures(Side.Minority, 2, 0, 1, 1, 0, 0, null), figures.Sides[1]);
        Assert.StartsWith("It gave up availability:", figures.Sentence, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("answered", "v0", "consistency")]
    [InlineData("answered", "refused", "availability")]
    [InlineData("unknown", "v0", "availability")]
    [InlineData("answered", "v1", "nothing")]
    public void The_proof_concludes_from_the_answers(string write, string read, string gaveUp) => Assert.Equal(gaveUp, new ProofResult("s", write, read).GaveUp);

    [Fact]
    public void Latency_is_summed_up_for_each_delay()
    {
        var figures = new PacelcFigures("l", "s", [new(0, 1, 5, 6, true), .. Enumerable.Range(1, 20).Select(i => new PacelcSample(i, 50, 121 - i, 200, false))]);
        Assert.Equal([new(1, 1, new(5, 5), new(6, 6), 1), new LinkFigures(50, 20, new(110, 119), new(200, 200), 0)], figures.Links);
        Assert.StartsWith("It gave up latency: with links of 50 ms, a read took 110.0 ms", figures.Sentence, StringComparison.Ordinal);
        Assert.All(PacelcView.Panels([figures], [new Band(0, 21, "all")])[0].Plots, plot => Assert.NotEmpty(XElement.Parse(plot.ToSvg()).Descendants("circle")));
    }

    [Fact]
    public void Axes_end_at_round_numbers()
    {
        Assert.Equal([0, 50, 100, 150, 200, 250], Axis.UpTo("", 212).Ticks);
        Assert.Equal(1, Axis.UpTo("", 0).Max);
        Assert.Equal([1, 10, 100], Axis.Logarithmic("", [3, 70]).Ticks);
        Assert.Equal(0.5, Axis.Logarithmic("", [3, 70]).Share(10), 6);
    }

    [Fact]
    public void Text_on_the_page_stays_text()
    {
        const string text = "<b>";
        var plot = new Plot(new Axis(text, 0, 1), new Axis(text, 0, 1), [new Series(text, Marker.Line, [(0, 1)])], [new Band(0, 1, text)]);
        var page = new Findings(text, [new Panel(text, text, [plot])]).PageOf(text,
            [new Output.Line([text]), new Output.Table([text], [[text]])]).ToHtml();
        Assert.DoesNotContain(text, page, StringComparison.Ordinal);
    }

    [Fact]
    public void A_warning_stands_once_on_the_page_before_all_plots()
    {
        var findings = new Findings("", [new Panel("first plot", "", [])]) { Warnings = ["machine is busy"] };
        var page = findings.PageOf("", [new Output.Line(["a table"]), new Output.Line([Cell.Warn("machine is busy")])]).ToHtml();
        Assert.Equal(
            ["machine is busy", "first plot", "a table"],
            System.Text.RegularExpressions.Regex.Matches(page, "machine is busy|first plot|a table").Select(match => match.Value));
    }

    [Fact]
    public void Published_stores_are_those_of_the_vectors() =>
        Assert.Equal(
            System.Text.Json.Nodes.JsonNode.Parse(File.ReadAllText("vectors/quorum/pacelc.json"))!["cases"]!.AsArray()
                .Select(one => new PublishedStore((string)one!["store"]!, (string)one["class"]!)),
            PublishedStore.All);

    [Theory]
    [InlineData("cap --nodes 2", "--nodes needs")]
    [InlineData("cap --replicas 6", "6 replicas do not fit on 5 nodes")]
    [InlineData("cap --html no-such-folder/cap.html", "The page cannot be written")]
    [InlineData("pacelc --links 1,2,3,4,5,6,7", "--links takes up to 6")]
    public async Task Bad_input_gets_one_sentence(string line, string start)
    {
        var error = new StringWriter();
        Assert.Equal(2, await LabCommandLine.Run(["experiment", .. line.Split(' ')], error));
        Assert.StartsWith(start, Assert.Single(error.ToString().Trim().Split('\n')), StringComparison.Ordinal);
    }

    /// <summary>Item n is added at second n; the cut lasts until second 3.</summary>
    private static CartUpdate Update(int item, Side side, Set<int> seen, Outcome outcome = Outcome.Ok) => new(
        new Visit(item, "cart", side, item < 3), new TimedCall(item, item + 0.2, new StoreReply(Outcome.Ok, seen)),
        new TimedCall(item + 0.3, item + 0.5, new StoreReply(outcome)));
}
