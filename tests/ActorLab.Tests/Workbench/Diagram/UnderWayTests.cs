using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Tests.Checking;
using ActorLab.Workbench;

namespace ActorLab.Tests.Diagram;

/// <summary>What became of messages: none vanishes from a picture, and what has no effect is not said to be still coming.</summary>
public sealed class UnderWayTests
{
    private static readonly Address A = Address.Parse("n1/server");
    private static readonly Address B = Address.Parse("n2/server");

    [Fact]
    public void The_terminal_lists_what_nobody_has_received_at_the_end()
    {
        var made = new PictureBuilder();
        var turn = made.Add(0, TraceKind.Boot, A, "");
        made.Add(0, TraceKind.Boot, B, "");
        made.Add(1, TraceKind.Send, A, "17: marker n1#2", B, 1, turn);
        var picture = new Picture { Title = "", Source = PictureSource.Simulator, Events = made.Events() };
        Assert.Contains(TextOf(picture), line => line.TrimStart() == "still in flight: marker n1#2 from n1/server to n2/server");
        Assert.Contains("1 message without a known receipt", TextOf(picture with { Source = PictureSource.Cluster }));
    }

    [Fact]
    public void The_second_copy_of_a_message_is_under_way_until_it_arrives_too()
    {
        var made = new PictureBuilder();
        var turn = made.Add(0, TraceKind.Boot, A, "");
        var sent = made.Add(0, TraceKind.Send, A, "Ping", B, 1, turn);
        made.Add(1, TraceKind.Duplicate, A, "gets a second copy", B, 1, sent);
        made.Add(2, TraceKind.Deliver, B, "Ping", A, 1, sent);
        Assert.Equal([2, -1], new Drawing(Of(made)).Letters.Select(letter => letter.To));
        made.Add(3, TraceKind.Deliver, B, "Ping", A, 1, sent);
        Assert.Equal([2, 3], new Drawing(Of(made)).Letters.Select(letter => letter.To));
    }

    [Fact]
    public void A_story_knows_what_is_in_the_network_of_its_last_world()
    {
        var scenario = Walkers.Of(2, new Network()) with { Properties = [new Property.Always("silence", "-", _ => true)], ValidEnd = _ => false };
        var whole = ModelChecker.Check(scenario).Counterexample!;
        Assert.Empty(whole.UnderWay!.Value);
        var begun = ModelChecker.Replay(scenario, Seq.ToSeq(whole.Ordinals.Take(2))).Story;
        Assert.Equal(begun.Steps.Sum(step => step.Effects.Count(effect => effect is Effect.Send)), begun.UnderWay!.Value.Count);
        Assert.NotEmpty(begun.UnderWay.Value);
    }

    /// <summary>As on networks where ignored messages vanish: they are neither received nor under way.</summary>
    [Fact]
    public void What_has_no_effect_is_not_under_way()
    {
        var scenario = Walkers.Of(2, new Network()) with { ValidEnd = _ => false };
        var begun = ModelChecker.Replay(scenario, Seq.ToSeq(ModelChecker.Check(scenario).Counterexample!.Ordinals.Take(2))).Story;
        var sent = begun.UnderWay!.Value.Count;
        Assert.Equal(sent, OpenIn(begun));
        Assert.Equal(0, OpenIn(begun with { UnderWay = [] }));

        int OpenIn(Story story) => new Drawing(StoryPicture.Of("walkers", scenario, story, null, null))
            .Letters.Count(letter => letter is { To: < 0, HasNoEffect: false });
    }

    [Theory]
    [InlineData("17: 2", "2", "an amount")]
    [InlineData("17: marker n1#2", "marker n1#2", "marker")]
    [InlineData("Transfer { Amount = 2, Colour = {} }", "Transfer { Amount = 2, Colour = {} }", "Transfer")]
    [InlineData("note: late", "note: late", "note:")]
    public void Words_say_what_a_message_carries_and_not_its_number(string text, string carried, string type) =>
        Assert.Equal((carried, type), (EventText.Carried(text), EventText.TypeOf(text)));

    private static Picture Of(PictureBuilder made) => new() { Title = "", Source = PictureSource.Simulator, Events = made.Events() };

    private static List<string> TextOf(Picture picture) => [.. DiagramText.Lines(picture, 160, 100).Select(line => line.Text)];
}
