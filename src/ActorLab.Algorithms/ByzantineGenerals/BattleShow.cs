using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>A battle as people see it: what each general heard, obeyed and sent, and the two conditions.</summary>
internal static class BattleShow
{
    public static readonly Listing Strategies = new("strategies", "Lists what traitors can do.", c =>
        c.Table(["strategy", "what he does"], Strategy.All.Select(one => new Cell[] { Cell.Strong(one.Name), one.Summary })));

    public static void Show(OutputWriter c, JsonObject battle)
    {
        c.Table(
            ["general", "part", "received", "obeys", Column.Right("sent")],
            ((JsonArray)battle["generals"]!).Select(general => Row((JsonObject)general!, (string)battle["commander"]!)),
            $"{battle["battle"]}: {battle["commander"]} orders {battle["order"]}, {battle["algorithm"]}, {battle["messages"]} messages");
        var violations = (JsonArray)battle["violations"]!;
        foreach (var violation in violations)
        {
            c.Line((string)violation!, Tone.Warn);
        }

        c.Table(["condition", "verdict", "meaning"],
        [
            Judged("IC1", (string)battle["ic1"]!, "All loyal lieutenants obey the same order."),
            Judged("IC2", (string)battle["ic2"]!, "If the commander is loyal, they obey the order that he sends."),
        ]);
        if (violations.Count == 0)
        {
            c.Line((string)battle["promise"]!, Tone.Dim);
        }
    }

    private static Cell[] Row(JsonObject general, string commander)
    {
        var name = (string)general["general"]!;
        var part = (string)general["part"]!;
        var who = part == "loyal" ? Cell.Good(part) : Cell.Bad($"traitor, {part}");
        return general["received"] is not JsonArray received
            ? [Cell.Strong(name), who, Cell.Warn("no account"), "", ""]
            :
            [
                Cell.Strong(name), who, SafeText.Shorten(Heard(received, (int)general["refused"]!, (int)general["late"]!), 400),
                part != "loyal" ? "" : name == commander ? Cell.Dim("commands") : Cell.Strong((string?)general["decision"] ?? "nothing"),
                (int)general["sent"]!,
            ];
    }

    /// <summary>By order: on which paths it came, the first and the last general of a path being who gave it and who told it.</summary>
    private static string Heard(JsonArray received, int refused, int late) => string.Join("; ",
    [
        .. received.GroupBy(one => (string)one!["order"]!, one => (string)one!["path"]!)
            .OrderBy(same => same.Key, StringComparer.Ordinal)
            .Select(same => $"{same.Key}:{string.Join(" ", same.Order(StringComparer.Ordinal))}"),
        .. refused > 0 ? (string[])[$"{refused} rejected as forged"] : [],
        .. late > 0 ? (string[])[$"{late} too late"] : [],
    ]);

    private static Cell[] Judged(string condition, string verdict, string claim) =>
    [
        Cell.Strong(condition),
        verdict switch
        {
            "holds" => Cell.Good(verdict),
            "broken" => Cell.Bad(verdict),
            "vacuous" => Cell.Dim(verdict),
            _ => Cell.Warn("not checked"),
        },
        verdict switch
        {
            "vacuous" when condition == "IC1" => $"{claim} There is none.",
            "vacuous" => $"{claim} He is a traitor.",
            "unjudged" => $"{claim} The assumptions were violated.",
            _ => claim,
        },
    ];
}
