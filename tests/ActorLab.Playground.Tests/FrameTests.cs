using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

public sealed class FrameTests
{
    [Theory]
    [InlineData("")]
    [InlineData("\"a\\b\"\n\t\0\u007f </script> → \u2028 \U0001F600")]
    public void Records_are_written_as_the_serializer_would(string text)
    {
        object[] records =
        [
            new LoggedOperation(long.MaxValue, text, text, Outcome.Unknown, "", 1.5e-7),
            new ScenarioTraits([text], Cell.Warn(-3)),
            new ToldTurn("", text, "", "", Highlight.Cut(text)) { Kinds = [text] },
            new Dictionary<string, int> { [text] = 1 },
            JsonNode.Parse("""{"a": [1, null, {}, []]}""")!,
        ];

        var json = FrameJson.Of(records);

        Assert.Matches("^[ -~]*$", json);
        Assert.True(JsonNode.DeepEquals(JsonSerializer.SerializeToNode(records, OutputJson.Options), JsonNode.Parse(json)), json);
    }

    [Fact]
    public void What_JSON_cannot_hold_is_replaced() =>
        Assert.Equal("""["\ufffda\ufffd",null]""", FrameJson.Of(new object[] { "\udc00a\ud800", double.NaN }));

    [Theory]
    [InlineData("raft")]
    [InlineData("paxos")]
    [InlineData("snapshot")]
    public void A_frame_does_not_depend_on_the_frames_before_it(string name)
    {
        var page = Page.Watch(name);
        for (var step = 1; step <= 80; step++)
        {
            page = step switch
            {
                30 => page.Type("node kill n1"),
                > 40 and < 56 => page.Do("back"),
                56 => page.Type("node kill n2"),
                70 => page.Do("branch", ("number", 0)),
                _ => page.Do("step"),
            };
            var opened = new Page().Do("open", ("saved", page.Play["saved"]));
            Assert.Equal(opened.Scenario.ToJsonString(), page.Scenario.ToJsonString());
            Assert.Equal(opened.Frame["events"]!.ToJsonString(), page.Frame["events"]!.ToJsonString());
            Assert.DoesNotContain(":null", opened.Frame.ToJsonString(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Figures_can_be_left_out_of_every_frame_but_the_first()
    {
        var page = Page.Watch("raft");

        Assert.NotEmpty(page.Do("open", ("saved", page.Play["saved"]), ("figures", false)).Scenario.List("figures"));
        Assert.Null(page.Do("step", ("figures", false)).Scenario["figures"]);
        Assert.Null(page.Do("command", ("line", "node kill n1"), ("figures", false)).Scenario["figures"]);
        Assert.NotEmpty(page.Do("step").Scenario.List("figures"));
        Assert.Contains("AppendEntries", page.Scenario["traits"]!["messages"].Texts("messages"));
    }

    [Fact]
    public void An_actors_disk_is_apart_from_its_memory()
    {
        var server = Page.Watch("raft").Ask("inspect", ("actor", "n1/server"));

        Assert.Equal(("/user/raft/server", "RaftServer"), (server.Text("path"), server.Text("type")));
        Assert.Contains(server.List("disk"), field => field!.Text("name") == "CurrentTerm");
        Assert.Contains(server.List("memory"), field => field!.Text("name") == "CommitIndex");
    }

    [Fact]
    public void A_long_list_does_not_hide_the_fields_after_it()
    {
        var scenario = Page.Algorithms.Family("raft").With();

        var details = ActorDetails.Of("raft", scenario, scenario.Placements[0].Address, new Ledger([.. Enumerable.Range(0, 1000)], 7));

        Assert.Equal("1000 items; the last 12 follow", details.Memory[0].Text);
        Assert.Equal(["999", "7"], details.Memory[^2..].Select(field => field.Text));
    }

    private sealed record Ledger(Seq<int> Entries, int Total);
}
