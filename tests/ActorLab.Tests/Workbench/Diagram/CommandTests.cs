using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Diagram;

/// <summary><c>lab replay</c> and <c>lab diagram</c> with the switches for pictures.</summary>
public sealed class CommandTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("lab-diagram-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_counterexample_becomes_a_page_lines_and_a_log()
    {
        var error = new StringWriter();
        Assert.Equal(1, await Run(error, "check", "increment", "--out", At("found.json")));
        Assert.Equal(1, await Run(
            error, "replay", At("found.json"), "--text", "--html", At("a.html"), "--jsonl", At("a.jsonl"), "--shiviz", At("a.log")));
        Assert.Equal(0, await Run(error, "diagram", At("a.jsonl"), "--html", At("b.html")));
        Assert.Equal(0, await Run(error, "diagram", At("a.jsonl")));
        Assert.Equal("", error.ToString());
        var page = await File.ReadAllTextAsync(At("a.html"));
        Assert.Equal(page, await File.ReadAllTextAsync(At("b.html"))); // what was exported draws the same picture
        Assert.Contains("lab replay", page, StringComparison.Ordinal);
        Assert.StartsWith(ShiVizLog.Parser, await File.ReadAllTextAsync(At("a.log")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_traces_of_several_nodes_are_merged()
    {
        const string line = """{"index":0,"at":TIME,"kind":"KIND","where":"FROM/a","peer":"TO/a","message":1,"cause":-1,"text":"Ping"}""";
        string Event(string time, string kind, string from, string to) =>
            line.Replace("TIME", time).Replace("KIND", kind).Replace("FROM", from).Replace("TO", to);
        await File.WriteAllTextAsync(At("n1.ndjson"), Event("1", "send", "n1", "n2"));
        await File.WriteAllTextAsync(At("n2.ndjson"), Event("2", "deliver", "n2", "n1"));

        var error = new StringWriter();
        var exit = await Run(error, "diagram", At("n2.ndjson"), At("n1.ndjson"), "--shiviz", At("both.log"));

        Assert.Equal((0, ""), (exit, $"{error}"));
        Assert.Matches(@"(?m)^.*n2/a.*\{.*n1/a.*n2/a.*\}", await File.ReadAllTextAsync(At("both.log"))); // the receiver's clock has both
    }

    [Fact]
    public async Task The_text_of_a_saved_picture_marks_the_traitor_his_lie_and_the_wrong_decision()
    {
        await Draw("generals", "n=3");
        var text = string.Join('\n', DiagramText.Lines(TraceFiles.Read([At("a.jsonl")]), 140, 200).Select(line => line.Text));
        Assert.Matches("(?s)w/general is a traitor.*★ obeys attack.*LIE: retreat, quoting u.*! obeys retreat, which breaks IC2", text);
        Assert.DoesNotContain("Oral {", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("king", "n=3", "\"king: 0\"")]
    [InlineData("commit:forgets-its-decision", "crashes=1", "presumes Abort of n1.1.1")]
    [InlineData("paxos:forgets-its-promise", "crashes=1 learners=0", "did not report that vote. Yet n3 accepted v2 in the higher ballot")]
    [Trait("Tier", "CI")]
    public async Task The_page_of_a_counterexample_tells_what_went_wrong(string name, string values, string words)
    {
        await Draw(name, values);
        Assert.Contains(words, await File.ReadAllTextAsync(At("a.html")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_cannot_be_written_is_a_sentence_and_leaves_nothing()
    {
        var error = new StringWriter();
        await Run(error, "check", "increment", "--out", At("found.json"));
        Assert.Equal(2, await Run(error, "replay", At("found.json"), "--html", At("no/such/folder/a.html")));
        Assert.Contains("The diagram cannot be written to ", error.ToString(), StringComparison.Ordinal);
        Assert.Equal(2, await Run(error, "diagram", At("nothing.jsonl")));
        Assert.Contains("There is no file", error.ToString(), StringComparison.Ordinal);
        Assert.Equal(["found.json"], _folder.GetFiles().Select(file => file.Name));
    }

    [Fact]
    public async Task A_run_that_is_too_long_to_be_drawn_is_a_sentence_and_no_success()
    {
        var error = new StringWriter();
        Assert.Equal(0, await Run(error, "simulate", "raft", "--time", "1s", "--out", At("run.json")));
        var text = await File.ReadAllTextAsync(At("run.json"));
        await File.WriteAllTextAsync(At("run.json"), System.Text.RegularExpressions.Regex.Replace(text, "\"turns\": [0-9]+", "\"turns\": 200001"));
        Assert.Equal(1, await Run(error, "replay", At("run.json"), "--html", At("a.html")));
        Assert.Contains("200,001 turns and breaks nothing: such a run is drawn up to 200,000", error.ToString(), StringComparison.Ordinal);
        Assert.False(File.Exists(At("a.html")));
    }

    [Theory]
    [InlineData("a/b-1.json", "a/b-1.json")]
    [InlineData("it's here.json", "'it'\\''s here.json'")]
    public void Paths_are_quoted_as_shells_need_it(string path, string quoted) => Assert.Equal(quoted, DiagramOutputs.Quoted(path));

    private async Task Draw(string name, string values)
    {
        Assert.Equal(1, await Run(new StringWriter(), ["check", name, "--set", .. values.Split(' '), "--out", At("found.json")]));
        Assert.Equal(1, await Run(new StringWriter(), "replay", At("found.json"), "--html", At("a.html"), "--jsonl", At("a.jsonl")));
    }

    private string At(string name) => Path.Combine(_folder.FullName, name);

    private static Task<int> Run(TextWriter error, params string[] line) => LabCommandLine.Run(line, error);
}
