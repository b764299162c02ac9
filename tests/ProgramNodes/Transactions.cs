using System.Text.Json.Nodes;

namespace ProgramNodes;

internal static class Transactions
{
    public static Handler OfLists(Node node, string variant)
    {
        var lists = new Dictionary<int, List<int>>();
        return Serve(node, variant, steps => [.. steps.Select(step =>
        {
            var list = lists.GetValueOrDefault(step.Key) ?? (lists[step.Key] = variant == "invents" ? [-1] : []);
            list.AddRange(step.Value is { } value ? [value] : []);
            return step.Value is not null ? JsonValue.Create(step.Value)
                : list.Count == 0 ? default(JsonNode)
                : new JsonArray([.. list.Select(element => JsonValue.Create(element))]);
        })]);
    }

    public static Handler OfRegisters(Node node, string variant)
    {
        var (values, overwritten) = (new Dictionary<int, int?>(), new Dictionary<int, int?>());
        return variant == "interleaves" ? Interleaved() : Serve(node, variant, steps =>
        {
            // Only a value that was overwritten blindly: no transaction then shows which of the two is the later.
            if (variant == "stale" && steps is [{ Value: null } read] && overwritten.GetValueOrDefault(read.Key) is { } old)
            {
                return [old];
            }

            foreach (var same in steps.GroupBy(step => step.Key).Where(same => same.Any(step => step.Value is not null)))
            {
                overwritten[same.Key] = same.First().Value is null ? null : values.GetValueOrDefault(same.Key);
            }

            return [.. steps.Select(step => step.Value is null ? values.GetValueOrDefault(step.Key) : values[step.Key] = step.Value)];
        });
    }

    /// <summary>With the variant <c>aborts</c>, every third transaction is said to have failed, after it has taken effect.</summary>
    private static Handler Serve(Node node, string variant, Func<Step[], JsonNode?[]> run)
    {
        var count = 0;
        return SharedLog.Of(node, variant, (_, request) =>
        {
            var steps = StepsOf(request);
            var answer = Answer(steps, run(steps));
            return variant == "aborts" && ++count % 3 == 0 ? Node.Error(30, "conflict") : answer;
        });
    }

    /// <summary>
    /// Transactions that arrive together overwrite each other: after its own write to a key, each reads the last of all theirs. Before
    /// that it reads what was there, so the first reads, from which Elle infers, show nothing wrong.
    /// </summary>
    private static Handler Interleaved()
    {
        var (values, batch) = (new Dictionary<int, int?>(), new List<Step>());
        Task<(Dictionary<int, int?> Before, Dictionary<int, int?> After)>? done = null;
        return async (_, request, _) =>
        {
            var steps = StepsOf(request);
            batch.AddRange(steps.Where(step => step.Value is not null));
            var (before, after) = await (done ??= Apply());
            return Answer(steps, [.. steps.Select((step, i) => step.Value
                ?? (steps[..i].Any(own => own.Key == step.Key && own.Value is not null) ? after : before).GetValueOrDefault(step.Key))]);
        };

        async Task<(Dictionary<int, int?>, Dictionary<int, int?>)> Apply()
        {
            await Task.Delay(20);
            var before = values;
            values = new(values);
            batch.ForEach(write => values[write.Key] = write.Value);
            (batch, done) = ([], null);
            return (before, values);
        }
    }

    private static Step[] StepsOf(JsonObject request) =>
        [.. request["txn"]!.AsArray().Select(step => new Step((string)step![0]!, (int)step[1]!, (int?)step[2]))];

    private static JsonObject Answer(Step[] steps, JsonNode?[] values) =>
        new() { ["txn"] = new JsonArray([.. steps.Zip(values, (step, value) => new JsonArray(step.Function, step.Key, value))]) };

    private sealed record Step(string Function, int Key, int? Value);
}
