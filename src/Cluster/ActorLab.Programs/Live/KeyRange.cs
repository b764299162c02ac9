using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorLab.Programs;

/// <summary>
/// A workload counts its keys and elements from 0, and its judges assume that nobody else has used them. This moves its requests to keys
/// that nobody has used, and leaves what others wrote out of the answers. What is malformed stays as it is, for the workload to report.
/// </summary>
/// <param name="Workload">Its name.</param>
/// <param name="First">What the nodes know the workload's key 0 as.</param>
/// <param name="Size">How many keys the workload may use.</param>
internal sealed record KeyRange(string Workload, long First, long Size)
{
    /// <summary>Whether the workload's judges can be blind to all that the nodes had before. A counter has no keys.</summary>
    public bool IsApart => First == 0 || !HasData || HasKeys;

    public bool HasKeys => Workload is "broadcast" or "g-set" or "lin-kv" or "txn-list-append" or "txn-rw-register" or "kafka";

    public bool HasData => KeepsData(Workload);

    public static bool KeepsData(string workload) => workload is not ("echo" or "unique-ids");

    /// <summary>Kafka's keys are numbers in strings.</summary>
    public static long? NumberOf(JsonNode? json) => json?.GetValueKind() == JsonValueKind.String
        ? long.TryParse((string?)json, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null
        : Answers.WholeOf(json);

    /// <summary>A request as the node gets it.</summary>
    public JsonObject ToNode(JsonObject request) => First == 0 || !HasKeys ? request : Move((JsonObject)request.DeepClone(), First);

    /// <summary>An answer as the workload gets it.</summary>
    public JsonObject FromNode(JsonObject answer)
    {
        try
        {
            return First == 0 || !HasKeys ? answer : Move((JsonObject)answer.DeepClone(), -First);
        }
        catch (Exception e) when (e is InvalidOperationException or ArgumentException)
        {
            return answer; // it has text that is not valid Unicode
        }
    }

    private JsonObject Move(JsonObject body, long by)
    {
        foreach (var (name, value) in body.ToList())
        {
            switch (name, value)
            {
                case ("key" or "message" or "element", JsonValue) when by > 0:
                    body[name] = Moved(value);
                    break;
                case ("messages" or "keys" or "value", JsonArray items) when Workload != "lin-kv":
                    body[name] = new JsonArray([.. items.Select(Moved).Where(item => item is not null)]);
                    break;
                case ("offsets" or "msgs", JsonObject byKey):
                    body[name] = new JsonObject(byKey.Select(pair => (Key: (string?)Moved(pair.Key), pair.Value))
                        .Where(pair => pair.Key is not null).DistinctBy(pair => pair.Key)
                        .Select(pair => KeyValuePair.Create(pair.Key!, pair.Value?.DeepClone())));
                    break;
                case ("txn", JsonArray steps):
                    foreach (var step in steps.OfType<JsonArray>().Where(step => step.Count > 1))
                    {
                        step[1] = Moved(step[1]) ?? step[1]?.DeepClone();
                    }

                    break;
                default:
                    break; // it has no keys
            }
        }

        return body;

        // Null for what is not of this range.
        JsonNode? Moved(JsonNode? key) => NumberOf(key) is not { } number || (by < 0 && (number < First || number >= First + Size)) ? null
            : key!.GetValueKind() == JsonValueKind.String ? (number + by).ToString(CultureInfo.InvariantCulture)
            : number + by;
    }
}
