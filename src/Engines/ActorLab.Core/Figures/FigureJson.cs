using System.Text.Json.Nodes;

namespace ActorLab.Core.Figures;

/// <summary>Figures as the pages read them, within limits that keep a frame small.</summary>
public static class FigureJson
{
    public const int MaxFigures = 6;

    private const int MaxItems = 120;
    private const int MaxColumns = 24;
    private const int MaxLines = 5;
    private const int MaxLine = 48;
    private const int MaxSentence = 600;

    private static readonly string[] Inks = Array.ConvertAll(Enum.GetNames<Ink>(), name => name.ToLowerInvariant());

    public static JsonArray Of(IEnumerable<Figure> figures) => ListOf(figures, Of);

    public static string NameOf(Ink ink) => Inks.ElementAtOrDefault((int)ink) ?? "";

    private static JsonObject Of(Figure figure)
    {
        var json = new JsonObject
        {
            ["title"] = Short(figure.Title),
            ["says"] = SafeText.Shorten(figure.Says ?? "", MaxSentence),
            ["arrows"] = ListOf(figure.Arrows, Of),
        };
        switch (figure)
        {
            case Grid grid:
                json["rows"] = ListOf(grid.Rows, row => ListOf(row.AsEnumerable().Take(MaxColumns), Of));
                break;
            case Graph graph:
                json["vertices"] = ListOf(graph.Vertices, Of);
                break;
            case Timeline timeline:
                json["lanes"] = ListOf(timeline.Lanes, lane => Short(lane));
                json["spots"] = ListOf(timeline.Spots.Where(spot => double.IsFinite(spot.At + (spot.Until ?? 0))), Of);
                json["cut"] = ListOf(timeline.Cut, id => Short(id));
                break;
        }

        return json;
    }

    private static JsonObject Of(Box box) => new()
    {
        ["text"] = string.Join('\n', (box.Text ?? "").Split('\n').Take(MaxLines).Select(Short)),
        ["ink"] = NameOf(box.Ink) + (box.IsDashed ? " dashed" : ""),
    };

    private static JsonObject Of(Arrow arrow) => With(arrow.Label, ("from", Short(arrow.From)), ("to", Short(arrow.To)));

    private static JsonObject Of(Vertex vertex) => With(
        vertex.Box, ("id", Short(vertex.Id)), ("move", vertex.Move), ("column", vertex.Place?.Column),
        ("row", vertex.Place is { Row: var row } && double.IsFinite(row) ? row : 0));

    private static JsonObject Of(Spot spot) => With(
        spot.Box, ("id", Short(spot.Id)), ("lane", spot.Lane is null ? null : Short(spot.Lane)), ("at", spot.At), ("until", spot.Until),
        ("concurrent", spot.Concurrent is { } ids ? ListOf(ids, id => Short(id)) : null));

    private static JsonObject With(Box box, params (string Name, JsonNode? Value)[] fields)
    {
        var json = Of(box);
        foreach (var (name, value) in fields.Where(field => field.Value is not null))
        {
            json[name] = value;
        }

        return json;
    }

    private static JsonArray ListOf<T>(IEnumerable<T> items, Func<T, JsonNode?> write) => [.. items.Take(MaxItems).Select(write)];

    private static string Short(string? text) => SafeText.Shorten(text ?? "", MaxLine);
}
