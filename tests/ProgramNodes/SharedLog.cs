using System.Text.Json.Nodes;

namespace ProgramNodes;

/// <summary>
/// Replicates a state machine through <c>lin-kv</c>. A request takes the first free key of 0, 1, 2 and so on, and every node applies all
/// requests in that order. The service is never cut off and never forgets, so this survives partitions and kills.
/// </summary>
internal static class SharedLog
{
    /// <summary>With the variant <c>local</c>, each node keeps its state to itself.</summary>
    public static Handler Of(Node node, string variant, Func<string, JsonObject, JsonObject> apply)
    {
        var (next, last) = (0, Task.FromResult<JsonObject>([]));
        return variant == "local"
            ? Node.AtOnce(apply)
            : (type, request, _) => last = Commit(last, type, request);

        async Task<JsonObject> Commit(Task before, string type, JsonObject request)
        {
            await before;

            // With the entry as the expected value too, the cas can be repeated.
            var entry = $"{Guid.NewGuid():N}{request.ToJsonString()}";
            while (true)
            {
                var key = next++;
                var answer = await node.Insist(
                    "lin-kv", new() { ["type"] = "cas", ["key"] = key, ["from"] = entry, ["to"] = entry, ["create_if_not_exists"] = true });
                if ((string?)answer["type"] == "cas_ok")
                {
                    return apply(type, request);
                }

                var taken = (string)(await node.Insist("lin-kv", new() { ["type"] = "read", ["key"] = key }))["value"]!;
                var other = JsonNode.Parse(taken[32..])!.AsObject();
                apply((string)other["type"]!, other);
            }
        }
    }
}
