using System.Text.Json.Nodes;

namespace ProgramNodes;

/// <summary>The nodes that do not talk to each other.</summary>
internal static class Simple
{
    public static Handler Echo(Node node, string variant) => Node.AtOnce((_, request) =>
        new() { ["echo"] = variant == "shouts" ? $"{request["echo"]}".ToUpperInvariant() : request["echo"]?.DeepClone() });

    public static Handler UniqueIds(Node node, string variant)
    {
        var (starts, count) = (0L, 0);
        if (variant != "forgetful" && Node.FileNamed("starts") is { } file)
        {
            File.AppendAllText(file, ".");
            starts = new FileInfo(file).Length;
        }

        return Node.AtOnce((_, _) =>
        {
            var answer = new JsonObject { ["id"] = $"{(variant == "nameless" ? "n" : node.Id)}-{starts}-{++count}" };
            _ = variant == "extra-key" && count % 5 == 0 && answer.TryAdd("count", count);
            return answer;
        });
    }

    public static Handler LinKv(Node node, string variant)
    {
        var (values, reads) = (new Dictionary<int, int>(), 0);
        return variant == "local" ? Node.AtOnce(Locally) : async (type, request, _) =>
        {
            var answer = variant == "denies" && type == "read" && ++reads % 3 == 0
                ? Node.Error(20, "no such key")
                : await node.Call("lin-kv", request.DeepClone().AsObject()) ?? Node.Error(0, "lin-kv did not answer");
            return answer.DeepClone().AsObject();
        };

        JsonObject Locally(string type, JsonObject request)
        {
            var key = (int)request["key"]!;
            if (type == "write" || (type == "cas" && values.GetValueOrDefault(key, -1) == (int)request["from"]!))
            {
                values[key] = (int)(request["value"] ?? request["to"])!;
                return [];
            }

            return !values.TryGetValue(key, out var value) ? Node.Error(20, "no such key")
                : type == "read" ? new() { ["value"] = value }
                : Node.Error(22, $"it is {value}");
        }
    }
}
