using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Diagram;

/// <summary>What a page shows before anybody touches it.</summary>
[Trait("Tier", "CI")]
public sealed class OpeningTests(Browser browser) : IClassFixture<Browser>
{
    private static readonly Address A = Address.Parse("n1/account");
    private static readonly Address B = Address.Parse("n2/account");

    [BrowserFact]
    public async Task A_saved_trace_opens_where_its_last_snapshot_began()
    {
        var page = await browser.Open(Trace());
        Assert.Equal(3, await page.EvaluateAsync<int>("window.diagram.chosen"));
        Assert.Contains("records n1#2", await page.InnerTextAsync(".chosen-event"), StringComparison.Ordinal);
        Assert.Empty(browser.Errors);
    }

    [BrowserFact]
    public async Task Without_a_moment_to_remember_it_opens_at_the_beginning()
    {
        var page = await browser.Open(Trace() with { Events = Trace().Events.Take(2).ToSeq() });
        Assert.Equal(-1, await page.EvaluateAsync<int>("window.diagram.chosen"));
    }

    [BrowserFact]
    public async Task The_legend_explains_the_signs_that_occur_and_no_others()
    {
        var page = await browser.Open(Trace() with { Source = PictureSource.Simulator });
        var legend = await page.InnerTextAsync(".legend");
        Assert.Contains("message still in flight", legend, StringComparison.Ordinal);
        Assert.Contains("recorded state", legend, StringComparison.Ordinal);
        Assert.DoesNotContain("lost message", legend, StringComparison.Ordinal);
        Assert.Contains("2 messages (1 still in flight)", await page.InnerTextAsync(".summary"), StringComparison.Ordinal);
    }

    [BrowserFact]
    [Trait("Tier", "Weekly")]
    public async Task Labels_say_what_a_message_carries()
    {
        var page = await browser.Open(Trace());
        Assert.Equal(["marker n1#2", "marker"], await page.EvaluateAsync<string[]>("window.diagram.labels(4)"));
        var paxos = await browser.Open(Samples.Paxos);
        var accept = new Drawing(Samples.Paxos).Marks.FindIndex(mark => mark.Event.Trace.Text.StartsWith("Accept {", StringComparison.Ordinal));
        Assert.Equal("accept v1 in 1.n1?", (await paxos.EvaluateAsync<string[]>($"window.diagram.labels({accept})"))[0]);
    }

    /// <summary>Two snapshots, of the second of which a marker is still to come.</summary>
    private static Picture Trace()
    {
        var made = new PictureBuilder();
        made.Add(0, TraceKind.Boot, A, "");
        made.Add(0, TraceKind.Boot, B, "");
        made.Tell(made.Add(10, TraceKind.Operation, A, "Take { Operation = 1 }", Address.Outside), [], Highlight.Cut("records n1#1"));
        var take = made.Add(20, TraceKind.Operation, A, "Take { Operation = 2 }", Address.Outside);
        made.Tell(take, [], Highlight.Cut("records n1#2"));
        var sent = made.Add(20, TraceKind.Send, A, "1: marker n1#2", B, 1, take);
        var received = made.Add(30, TraceKind.Deliver, B, "1: marker n1#2", A, 1, sent);
        made.Tell(received, [], Highlight.Cut("records n1#2"));
        made.Add(30, TraceKind.Send, B, "1: marker n1#2", A, 1, received);
        return new Picture { Title = "a bank", Source = PictureSource.Cluster, Events = made.Events() };
    }
}
