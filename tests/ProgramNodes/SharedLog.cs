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
                var key = next;
                var answer = await node.Insist(
                    "lin-kv", new() { ["type"] = "cas", ["key"] = key, ["from"] = entry, ["to"] = entry, ["create_if_not_exists"] = true });
                if ((string?)answer["type"] == "cas_ok")
                {
                    next++;
                    return apply(type, request);
                }

                await CatchUp(count: 2);
            }
        }

        // A node that read one entry at a time would never overtake one that keeps writing.
        async Task CatchUp(int count)
        {
            var reads = Enumerable.Range(next, count).Select(key => node.Insist("lin-kv", new() { ["type"] = "read", ["key"] = key }));
            var taken = (await Task.WhenAll(reads)).Select(read => (string?)read["value"]).TakeWhile(entry => entry is not null).ToList();
            foreach (var other in taken.Select(entry => JsonNode.Parse(entry![32..])!.AsObject()))
            {
                next++;
                apply((string)other["type"]!, other);
            }

            await (taken.Count == count ? CatchUp(Math.Min(2 * count, 256)) : Task.CompletedTask);
        }
    }
}
