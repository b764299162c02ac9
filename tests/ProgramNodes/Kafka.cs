using System.Text.Json.Nodes;

namespace ProgramNodes;

internal static class Kafka
{
    private const int MaxPolled = 10;

    public static Handler Make(Node node, string variant)
    {
        var (logs, committed) = (new Dictionary<string, List<(long Offset, long Message)>>(), new Dictionary<string, long>());
        var (first, gap) = variant == "far" ? ((1L << 53) - 1_000_000, 1_000) : (0, 1);
        return SharedLog.Of(node, variant, (type, request) => type switch
        {
            "send" => new() { ["offset"] = Append((string)request["key"]!, (long)request["msg"]!) },
            "poll" => new() { ["msgs"] = Map(request["offsets"]!.AsObject().Select(one => (one.Key, Poll(one.Key, (long)one.Value!)))) },
            "commit_offsets" => Commit(request["offsets"]!.AsObject()),
            _ => new()
            {
                ["offsets"] = Map(request["keys"]!.AsArray().Select(key => (string)key!).Where(committed.ContainsKey)
                    .Select(key => (key, (JsonNode)committed[key]))),
            },
        });

        long Append(string key, long message)
        {
            var log = logs.GetValueOrDefault(key) ?? (logs[key] = variant == "invents" ? [(first, -1)] : []);
            log.Add((first + (gap * log.Count), message));
            return log[^1].Offset;
        }

        // One that skips still returns the last message, so that the final polls come to an end.
        JsonNode Poll(string key, long from) => new JsonArray(
        [
            .. logs.GetValueOrDefault(key, []).Where(one => one.Offset >= from).Take(MaxPolled)
                .Where(one => variant != "skips" || one.Offset != 1 || logs[key].Count == 2)
                .Select(one => new JsonArray(one.Offset, one.Message)),
        ]);

        JsonObject Commit(JsonObject offsets)
        {
            foreach (var (key, offset) in offsets)
            {
                committed[key] = Math.Max(committed.GetValueOrDefault(key), (long)offset!);
            }

            return [];
        }
    }

    private static JsonObject Map(IEnumerable<(string Key, JsonNode Value)> fields) =>
        new(fields.Select(field => KeyValuePair.Create<string, JsonNode?>(field.Key, field.Value)));
}
