using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.Blocks;

/// <summary>A reply to a user: an optional table, then some lines.</summary>
public sealed record Report(params Seq<string> Lines)
{
    public Seq<string> Columns { get; init; }

    public Seq<Seq<string>> Rows { get; init; }

    public override string ToString() => Lines.IsEmpty ? Counted.Of(Rows.Count, "row") : string.Join(" ", Lines);

    internal OperationAnswer ToAnswer() => OperationAnswer.Ok(new JsonObject
    {
        ["columns"] = Json(Columns),
        ["rows"] = new JsonArray([.. Rows.Select(Json)]),
        ["lines"] = Json(Lines),
    });

    internal static void Show(OutputWriter output, JsonObject answer)
    {
        if (answer["rows"] is JsonArray { Count: > 0 } rows)
        {
            output.Table([.. Texts(answer["columns"])], rows.Select(row => Texts(row).Select(text => new Cell(text)).ToList()));
        }

        foreach (var line in Texts(answer["lines"]))
        {
            output.Line(line);
        }
    }

    /// <summary>A status with a row for each node and a column for each of these facts.</summary>
    internal static StatusForm Status(string summary, string role, params Seq<string> facts) => new(summary, role, (output, nodes, _) => output.Table(
        ["node", "state", .. facts],
        nodes.Select(node => (Cell[])
            [Cell.Strong(node.Node), node.Halt is null ? node.Life : Cell.Bad("halted"), .. facts.Select(fact => CellOf(node.Facts?[fact]))])));

    private static Cell CellOf(JsonNode? fact) => fact is JsonValue value && value.TryGetValue<long>(out var number) ? number : new Cell($"{fact}");

    private static JsonArray Json(Seq<string> texts) => new([.. texts.Select(text => JsonValue.Create(text))]);

    private static IEnumerable<string> Texts(JsonNode? array) => array!.AsArray().Select(text => (string)text!);
}
