using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorLab.Programs;

/// <summary>The bodies of the messages that the lab itself reads and writes, as a client or a service.</summary>
public static class Bodies
{
    public static readonly JsonSerializerOptions Options = new()
    {
        MaxDepth = Envelope.MaxDepth,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static byte[] Write(JsonObject body) => JsonSerializer.SerializeToUtf8Bytes(body, Options);

    /// <summary>Of two equal keys the last counts, as in Maelstrom: serializers that flatten structs write such.</summary>
    /// <returns>Null if it is not an object, or has half a surrogate pair, which cannot be written again.</returns>
    public static JsonObject? Read(byte[] body)
    {
        try
        {
            var json = new Utf8JsonReader(body.AsSpan().IndexOf("\\u"u8) < 0 ? "0"u8 : body, new() { MaxDepth = Envelope.MaxDepth });
            while (json.Read())
            {
                _ = json.ValueIsEscaped ? json.GetString() : null;
            }

            return NodeOf(JsonSerializer.Deserialize<JsonElement>(body, Options)) as JsonObject;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }

    private static JsonNode? NodeOf(JsonElement json)
    {
        switch (json.ValueKind)
        {
            case JsonValueKind.Object:
                var fields = new JsonObject();
                foreach (var field in json.EnumerateObject())
                {
                    fields[field.Name] = NodeOf(field.Value);
                }

                return fields;
            case JsonValueKind.Array when json.EnumerateArray().Any(item => item.ValueKind is JsonValueKind.Object or JsonValueKind.Array):
                return new JsonArray([.. json.EnumerateArray().Select(NodeOf)]);
            case JsonValueKind.Array:
                return JsonArray.Create(json); // its items are made only if somebody asks for them
            default:
                return JsonValue.Create(json);
        }
    }
}
