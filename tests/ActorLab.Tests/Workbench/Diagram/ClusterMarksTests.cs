using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Diagram;

/// <summary>Pictures of a cluster mark what its nodes marked; in traces that have no marks, what the words say.</summary>
public sealed class ClusterMarksTests
{
    private static readonly Address Server = Address.Parse("n1/server");

    [Fact]
    public void A_mark_is_the_nodes_own()
    {
        var election = Highlight.Election("leads term 7");
        var picture = Of(Note(1, "won with 3 votes") with { Highlight = election }, Note(2, "leads term 8"));
        Assert.Equal([election], Marks(picture));
    }

    [Fact]
    public void Traces_without_marks_are_read_by_their_words()
    {
        var picture = Of(Note(1, "leads term 7"), Note(2, "records n1#2"), Note(3, "blue is chosen"), Note(4, "leads term 7 already"));
        Assert.Equal([Highlight.Election("leads term 7"), Highlight.Cut("records n1#2"), Highlight.Decision("blue is chosen")], Marks(picture));
    }

    private static PictureEvent Note(long index, string text) =>
        new(new TraceEvent(index, index, TraceKind.Note, Server, null, 0, -1, text, UInt128.Zero));

    private static Picture Of(params PictureEvent[] events) => ClusterPicture.Of("a run", [.. events.Select(one => (0, one))]);

    private static IEnumerable<Highlight> Marks(Picture picture) => picture.Events.Select(one => one.Highlight).OfType<Highlight>();
}
