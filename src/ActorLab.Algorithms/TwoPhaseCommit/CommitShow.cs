using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>What two-phase commit answers, as people see it.</summary>
internal static class CommitShow
{
    public static void Show(OutputWriter c, JsonObject body)
    {
        if ((string?)body["committed"] is { } transaction)
        {
            c.Line(Cell.Good("committed"), $" as {transaction}");
            return;
        }

        if (body["accounts"] is JsonArray accounts)
        {
            c.Table(
                ["account", Column.Right("balance"), Column.Right("held")],
                accounts.Select(account => new Cell[] { Cell.Strong((string)account!["account"]!), (long)account["balance"]!, (long)account["held"]! }));
            var those = body["silent"] is JsonArray { Count: > 0 } ? "on the nodes that answered" : "in all";
            c.Line($"{accounts.Sum(account => (long)account!["balance"]!)} {those}", Tone.Dim);
        }
        else
        {
            c.Table(["what", "transaction or node", "of"],
            [
                .. Rows("waits for the votes", body["voting"]), .. Rows("committed, not acknowledged", body["unacknowledged"]),
                .. Rows("in doubt", body["inDoubt"]),
            ]);
        }

        if (body["silent"] is JsonArray { Count: > 0 } silent)
        {
            c.Line($"no answer from {string.Join(", ", silent)}", Tone.Warn);
        }
    }

    private static IEnumerable<Cell[]> Rows(string what, JsonNode? of) =>
        (of as JsonObject ?? []).Select(one => new Cell[] { what, Cell.Strong(one.Key), string.Join(", ", (JsonArray)one.Value!) });
}
