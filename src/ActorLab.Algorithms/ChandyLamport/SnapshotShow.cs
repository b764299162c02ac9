using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>Snapshots as people see them, in the words of what is counted.</summary>
internal static class SnapshotShow
{
    public static void Show(OutputWriter c, JsonObject body, SnapshotWords words)
    {
        if (body["snapshot"] is not null)
        {
            ShowOne(c, body, words);
        }
        else if (body["snapshots"] is JsonArray snapshots)
        {
            c.Line($"{words.Amount} {body[words.Amount]}; {snapshots.Count} complete {(snapshots.Count == 1 ? "snapshot started here is" : "snapshots started here are")} kept");
            foreach (var snapshot in snapshots)
            {
                ShowOne(c, (JsonObject)snapshot!, words);
            }
        }
        else
        {
            c.Line((string?)body["reply"] ?? "done");
        }
    }

    private static void ShowOne(OutputWriter c, JsonObject snapshot, SnapshotWords words)
    {
        c.Table(
            [words.Process, Column.Right(words.Amount), $"{words.OnItsWay} in"],
            ((JsonObject)snapshot["parts"]!).Select(part => new Cell[]
            {
                Cell.Strong(part.Key),
                (long)part.Value![words.Amount]!,
                string.Join("; ", ((JsonObject)part.Value["channels"]!).Select(channel => $"from {channel.Key}: {string.Join(", ", (JsonArray)channel.Value!)}")),
            }),
            (string)snapshot["snapshot"]!);
        c.Line($"{words.Total((long)snapshot["total"]!)}: {snapshot[words.AllOfThem]} {words.AtProcesses}, {snapshot["inFlight"]} {words.OnItsWay}");
    }
}
