using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>Writes the records of a frame without the serializer, whose start would delay the first frame in a browser.</summary>
internal static class FrameJson
{
    public static JsonNode Of(object value) => value switch
    {
        string text => JsonValue.Create(text),
        bool flag => JsonValue.Create(flag),
        int number => JsonValue.Create(number),
        object[] items => new JsonArray(Array.ConvertAll(items, Of)),
        _ => OfRecord(value),
    };

    public static string NameOf(string property) => char.ToLowerInvariant(property[0]) + property[1..];

    private static JsonObject OfRecord(object record)
    {
        var json = new JsonObject();
        foreach (var property in record.GetType().GetProperties())
        {
            if (property.GetValue(record) is { } value)
            {
                json[NameOf(property.Name)] = Of(value);
            }
        }

        return json;
    }
}
