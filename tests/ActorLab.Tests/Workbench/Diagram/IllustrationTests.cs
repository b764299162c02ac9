using System.Text.Json.Nodes;
using ActorLab.Algorithms.PingPong;
using ActorLab.Core;
using ActorLab.Core.Figures;
using ActorLab.Simulation;
using ActorLab.Tests.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Diagram;

/// <summary>What a diagram makes of decisions, operations, plumbing and lies.</summary>
public sealed class IllustrationTests(Browser browser) : IClassFixture<Browser>
{
    private static readonly Address Lane = Address.Parse("n1/server");

    private static readonly SimulationOptions Short = new() { VirtualTime = TimeSpan.FromSeconds(2), Properties = [] };

    [BrowserFact]
    [Trait("Tier", "CI")]
    public async Task A_decision_is_neither_ticked_nor_green_and_an_operation_is_labelled_with_its_command()
    {
        var made = new PictureBuilder();
        made.Add(0, TraceKind.Boot, Lane, "");
        made.Add(10, TraceKind.Operation, Lane, $"{new Invoke(1, new Ledger.Ask(7), TimeSpan.FromSeconds(2))}", Address.Outside);
        var decides = made.Add(20, TraceKind.Operation, Lane, "Invoke { Operation = 2, Command = Add }", Address.Outside);
        made.Tell(decides, [], Highlight.Decision("decides 1"));
        var page = await browser.Open(new Picture { Title = "a run", Source = PictureSource.Cluster, Events = made.Events() });

        Assert.Equal("⚑ decides 1", await page.InnerTextAsync(".chosen-event .badge"));
        Assert.Equal(0, await page.Locator(".chosen-event .good").CountAsync());
        Assert.DoesNotContain("✓", await page.InnerTextAsync(".legend"), StringComparison.Ordinal);
        Assert.Contains("Ask 7", await page.EvaluateAsync<string[]>("window.diagram.labels(1)"));
        Assert.Equal(["Add"], await page.EvaluateAsync<string[]>("window.diagram.labels(2)"));
        Assert.Empty(browser.Errors);
    }

    [Fact]
    public void A_turn_that_a_crash_undid_is_not_highlighted()
    {
        var scenario = Samples.RaftScenarioOf5 with { Highlights = _ => Highlight.Decision("a turn") };
        var run = RecordedRun.Of(scenario, Samples.Stormy with { Disk = new DiskOptions { Sync = Wait.Millis(40, 40) } });
        var picture = SimulationPicture.Of(run, null);
        var turns = run.Turns.Select(turn => picture.Events[(int)turn.Index])
            .ToLookup(one => run.Undone.Exists(undone =>
                undone.Role == one.Trace.Where && undone.LastKept < one.Trace.Index && one.Trace.Index < undone.Crash));

        Assert.NotEmpty(turns[true]);
        Assert.All(turns[true], one => Assert.Null(one.Highlight));
        Assert.All(turns[false], one => Assert.NotNull(one.Highlight));
    }

    [Fact]
    public void A_type_is_hidden_only_if_all_its_messages_are_plumbing()
    {
        var illustration = new Illustration { IsPlumbing = message => message is not PingPongMessage.Ping(1) };
        var drawn = IllustrationOf(PingPongScenario.Family.With() with { Illustration = illustration });

        Assert.Equal(["Pong"], drawn["plumbing"]!.AsArray().Select(type => $"{type}"));
    }

    [Fact]
    public void An_operation_has_the_label_that_the_scenario_gives_it()
    {
        var drawn = IllustrationOf(Toys.Bookkeeping() with
        {
            Workload = [new PlannedOperation(Toys.Client, new Ledger.Ask(7))],
            Illustration = new() { Label = message => message is Ledger.Ask ? "keep it" : null },
        });

        Assert.Contains("keep it", drawn["labels"]!.AsArray().Select(pair => $"{pair![1]}"));
    }

    [Fact]
    public void A_note_that_only_reads_like_a_traitors_marks_no_lie() =>
        Assert.False(TraitorNotes.IsLie([new Effect.Note($"lies to {Lane}")], new Effect.Send(Lane, "the truth")));

    private static JsonNode IllustrationOf(Scenario scenario) =>
        JsonNode.Parse(DiagramData.Of(new Drawing(SimulationPicture.Of(RecordedRun.Of(scenario, Short), null))))!["illustration"]!;
}
