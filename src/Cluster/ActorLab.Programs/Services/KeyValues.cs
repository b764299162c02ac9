using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorLab.Programs;

/// <summary>One version of a key-value store. Keys and values are any JSON, compared by value.</summary>
internal sealed class KeyValues
{
    public static readonly KeyValues Empty = new(ImmutableDictionary<string, JsonNode?>.Empty, 0);

    private const int Unavailable = 11, MalformedRequest = 12, KeyDoesNotExist = 20, PreconditionFailed = 22;

    /// <summary>In letters of keys and values.</summary>
    private const long MaxSize = 64 << 20;

    private const int SizeOfEntry = 64;

    private readonly ImmutableDictionary<string, JsonNode?> _values;
    private readonly long _size;

    private KeyValues(ImmutableDictionary<string, JsonNode?> values, long size) => (_values, _size) = (values, size);

    /// <returns>The version after the request, which is this one if nothing changed, and the answer.</returns>
    public (KeyValues After, JsonObject Answer) Apply(string type, JsonObject request, bool mayCreate = true)
    {
        string[] needed = type switch { "read" => ["key"], "write" => ["key", "value"], "cas" => ["key", "from", "to"], _ => [] };
        if (needed.Length == 0)
        {
            return (this, Service.Unsupported("read, write and cas"));
        }

        // As in Maelstrom, a value that is left out is null.
        if (!request.ContainsKey("key"))
        {
            return (this, Service.Error(MalformedRequest, $"{type} needs {string.Join(", ", needed)}"));
        }

        var key = Spell(request["key"]);
        var exists = _values.TryGetValue(key, out var value);
        var creates = mayCreate && request["create_if_not_exists"]?.GetValueKind() == JsonValueKind.True;
        return type switch
        {
            "write" => With(key, request["value"], "write_ok"),
            "cas" when (exists ? Spell(value) == Spell(request["from"]) : creates) => With(key, request["to"], "cas_ok"),
            _ when !exists => (this, Service.Error(KeyDoesNotExist, "key does not exist")),
            "read" => (this, new JsonObject { ["type"] = "read_ok", ["value"] = value?.DeepClone() }),
            _ => (this, Service.Error(PreconditionFailed, $"expected {Brief(request["from"])}, but had {Brief(value)}")),
        };
    }

    private (KeyValues, JsonObject) With(string key, JsonNode? value, string type)
    {
        var (text, old) = (Spell(value), _values.TryGetValue(key, out var before) ? Spell(before) : null);
        var size = _size + text.Length + (old is null ? key.Length + SizeOfEntry : -old.Length);
        return size > MaxSize ? (this, Service.Error(Unavailable, $"the store is full: it holds {MaxSize >> 20} MiB"))
            : (old == text ? this : new KeyValues(_values.SetItem(key, value?.DeepClone()), size), new JsonObject { ["type"] = type });
    }

    private static string Brief(JsonNode? value) => Core.SafeText.Shorten(Spell(value), 200);

    private static string Spell(JsonNode? value) => Spell(new StringBuilder(), value).ToString();

    /// <summary>The same text for the same value, whatever the order of its keys and its escapes.</summary>
    private static StringBuilder Spell(StringBuilder text, JsonNode? value) => value switch
    {
        JsonArray items => items.Index()
            .Aggregate(text.Append('['), (before, one) => Spell(before.Append(one.Index > 0 ? "," : ""), one.Item)).Append(']'),
        JsonObject fields => fields.OrderBy(field => field.Key, StringComparer.Ordinal).Index().Aggregate(
            text.Append('{'),
            (before, one) => Spell(
                before.Append(one.Index > 0 ? "," : "").Append(JsonSerializer.Serialize(one.Item.Key)).Append(':'), one.Item.Value))
            .Append('}'),
        _ => text.Append(value?.ToJsonString() ?? "null"),
    };
}
