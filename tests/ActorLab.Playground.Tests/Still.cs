using System.Globalization;
using System.Numerics;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

/// <summary>One figure of a still, read back from its SVG: words, boxes, dots and arrows, each with its colour.</summary>
internal sealed class Still(XElement picture)
{
    /// <summary>How far from its box or dot an arrow may end, in pixels.</summary>
    private const float Reach = 11;

    private const string Hint = "The orange events are concurrent";

    /// <summary>Fails unless it shows exactly the parts of this figure.</summary>
    public void AssertShows(JsonNode figure)
    {
        var lanes = figure.List("lanes").Texts("");
        var spots = figure.List("spots").Select(spot => spot!).ToList();
        var events = spots.FindAll(spot => spot["lane"] is not null && spot["until"] is null);
        var cells = figure.List("rows").SelectMany((row, y) => row!.AsArray().Select((box, x) => (Box: box!, IsHeading: x * y == 0)));
        var ends = figure.List("vertices").Select(vertex => vertex!).Concat(events).ToList();
        var ids = ends.ConvertAll(end => end.Text("id"));
        var arrows = figure.List("arrows").Select(arrow => arrow!).Where(arrow => ids.Contains(arrow.Text("from"))
            && arrow.Text("from") != arrow.Text("to") && ids.Concat(lanes).Contains(arrow.Text("to"))).ToList();
        var chosen = events.Where(spot => spot["concurrent"] is not null).MaxBy(spot => spot.List("concurrent").Count);

        Assert.Equal(figure.Text("says"), (string?)picture.Attribute("aria-label"));
        var words = cells.Select(cell => cell.Box).Concat(figure.List("vertices")).Concat(spots).Concat(arrows)
            .Select(box => (Text: box!.Text("text"), Ink: InkOf(box!))).Concat(lanes.Select(lane => (Text: lane, Ink: "plain")));
        if (figure.List("cut").Texts("").Any(ids.Contains))
        {
            words = words.Append(("the cut", "purple"));
        }

        Assert.Equal(words.Where(word => word.Text != "").Select(word => $"{word.Ink}: {word.Text}").Order(), Words().Order());
        var boxes = cells.Where(cell => !cell.IsHeading).Select(cell => cell.Box.Text("text") == "" ? "empty" : InkOf(cell.Box))
            .Concat(figure.List("vertices").Concat(spots.Where(spot => spot["until"] is not null)).Select(box => InkOf(box!)));
        Assert.Equal(boxes, All("rect").Select(box => ClassOf(box.Parent!)));
        Assert.Equal(events.Select(InkOf), All("circle").Select(dot => ClassOf(dot.Parent!)));
        AssertArrows(arrows, ids, lanes);

        string InkOf(JsonNode box) => box == chosen ? "blue"
            : events.Contains(box) && chosen?.List("concurrent").Texts("").Contains(box.Text("id")) == true ? "orange"
            : box.Text("ink");
    }

    private static string ClassOf(XElement element) => element.Attribute("class")!.Value.Replace("box ", "", StringComparison.Ordinal);

    private static float Number(string? text) => float.Parse(text ?? "0", CultureInfo.InvariantCulture);

    private static Vector2 PointOf(XElement shape, string x, string y) =>
        new(Number((string?)shape.Attribute(x)), Number((string?)shape.Attribute(y)));

    private static List<Vector2> PointsOf(XElement path) =>
        [.. path.Attribute("d")!.Value[1..].Split('L', ' ').Select(Number).Chunk(2).Select(xy => new Vector2(xy))];

    private static float Distance(Vector2 point, XElement shape)
    {
        var corner = shape.Name.LocalName == "circle" ? PointOf(shape, "cx", "cy") : PointOf(shape, "x", "y");
        return Vector2.Distance(point, Vector2.Clamp(point, corner, corner + PointOf(shape, "width", "height")));
    }

    private List<XElement> All(string tag) => [.. picture.Descendants().Where(element => element.Name.LocalName == tag)];

    private IEnumerable<string> Words() =>
        from line in All("text")
        group line.Value by line.Parent! into lines
        let text = string.Join('\n', lines)
        where text != "" && !text.StartsWith(Hint, StringComparison.Ordinal)
        select $"{ClassOf(lines.Key)}: {text}";

    /// <summary>An arrow is a line followed by its tip. One that has not reached a lane ends three quarters of the way there.</summary>
    private void AssertArrows(List<JsonNode> arrows, List<string> ids, IReadOnlyList<string> lanes)
    {
        var paths = All("path");
        var lines = paths.Zip(paths.Skip(1)).Where(pair => ClassOf(pair.Second).EndsWith(" tip", StringComparison.Ordinal))
            .Select(pair => pair.First).ToList();
        var shapes = All(lanes.Count == 0 ? "rect" : "circle");
        Assert.Equal(arrows.Select(arrow => arrow.Text("ink")), lines.Select(ClassOf));
        foreach (var (arrow, points) in arrows.Zip(lines.Select(PointsOf)))
        {
            Assert.InRange(Distance(points[0], shapes[ids.IndexOf(arrow.Text("from"))]), 0, Reach);
            if (ids.IndexOf(arrow.Text("to")) is >= 0 and var to)
            {
                Assert.InRange(Distance(points[1], shapes[to]), 0, Reach);
            }
            else
            {
                var lane = PointsOf(paths[lanes.ToList().IndexOf(arrow.Text("to"))])[0];
                Assert.Equal((points[0].Y + (3 * lane.Y)) / 4, points[1].Y, tolerance: 1);
            }
        }
    }
}
