using System.Text;
using System.Text.Json;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>
/// Stores each distinct object and array of a JSON value once, since frames repeat most of the frame before. The result is a list that
/// ends with the whole value, and in whose items <c>[7]</c> stands for item 7. Unlike compression, this leaves the texts searchable.
/// </summary>
internal sealed class PackedJson
{
    private readonly OrderedDictionary<string, int> _items = [];
    private readonly Dictionary<string, string> _texts = [];
    private readonly Func<string, string> _mask;

    private PackedJson(Func<string, string> mask) => _mask = mask;

    /// <param name="json">An object.</param>
    /// <param name="mask">Applied to every string but the names of fields.</param>
    /// <returns>ASCII, with no character that could end a script element.</returns>
    public static byte[] Of(string json, Func<string, string> mask)
    {
        using var document = JsonDocument.Parse(json);
        var packed = new PackedJson(mask);
        packed.Write(document.RootElement);
        return Encoding.ASCII.GetBytes($"[{string.Join(",\n", packed._items.Keys)}]");
    }

    private string Write(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => Add($"{{{string.Join(',', value.EnumerateObject().Select(WriteField))}}}"),
        JsonValueKind.Array => Add($"[{string.Join(',', value.EnumerateArray().Select(Write))}]"),
        JsonValueKind.String => WriteText(value.GetString()!),
        _ => value.GetRawText(),
    };

    private string WriteField(JsonProperty field) => $"{FrameJson.Of(field.Name)}:{Write(field.Value)}";

    private string WriteText(string text) => _texts.GetValueOrDefault(text) ?? (_texts[text] = FrameJson.Of(_mask(text)));

    private string Add(string item)
    {
        _items.TryAdd(item, _items.Count);
        return $"[{_items[item]}]";
    }
}
