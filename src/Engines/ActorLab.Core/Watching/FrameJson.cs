using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>
/// Writes the records of a frame without the serializer, whose start would delay the first frame in a browser. Names are in camel case,
/// fields that are null are left out, and the text is printable ASCII.
/// </summary>
public static class FrameJson
{
    private static readonly ConditionalWeakTable<Type, Member[]> Members = [];

    public static string Of(object value)
    {
        var json = new StringBuilder(256);
        Write(json, value);
        return json.ToString();
    }

    public static string NameOf(string property) => char.ToLowerInvariant(property[0]) + property[1..];

    public static PropertyInfo[] PropertiesOf(Type record) => record.GetProperties(BindingFlags.Public | BindingFlags.Instance);

    private static StringBuilder Write(StringBuilder json, object? value) => value switch
    {
        null => json.Append("null"),
        string text => WriteText(json, text),
        bool flag => json.Append(flag ? "true" : "false"),
        Cached cached => json.Append(cached.Json),
        int number => json.Append(number.ToString(CultureInfo.InvariantCulture)),
        long number => json.Append(number.ToString(CultureInfo.InvariantCulture)),
        double number => json.Append(double.IsFinite(number) ? number.ToString(CultureInfo.InvariantCulture) : "null"),
        object?[] items => WriteList(json, items),
        JsonNode node => WriteNode(json, node),
        Enum word => WriteText(json, NameOf(word.ToString())),
        IReadOnlyDictionary<string, int> numbers => WriteFields(json, numbers),
        IEnumerable<object> items => WriteList(json, [.. items]),
        _ => WriteRecord(json, value),
    };

    private static StringBuilder WriteNode(StringBuilder json, JsonNode node) => node switch
    {
        JsonObject fields => WriteFields(json, fields),
        JsonArray items => WriteList(json, [.. items]),
        _ when node.GetValue<object>() is (string or bool or int or long or double) and var plain => Write(json, plain),
        _ => json.Append(node.ToJsonString()),
    };

    private static StringBuilder WriteList(StringBuilder json, object?[] items)
    {
        var separator = '[';
        foreach (var item in items)
        {
            Write(json.Append(separator), item);
            separator = ',';
        }

        return json.Append(separator == ',' ? "]" : "[]");
    }

    private static StringBuilder WriteFields<T>(StringBuilder json, IEnumerable<KeyValuePair<string, T>> fields)
    {
        var separator = '{';
        foreach (var (name, value) in fields)
        {
            if (value is not null)
            {
                Write(WriteText(json.Append(separator), name).Append(':'), value);
                separator = ',';
            }
        }

        return json.Append(separator == ',' ? "}" : "{}");
    }

    private static StringBuilder WriteRecord(StringBuilder json, object record)
    {
        var separator = '{';
        foreach (var member in Members.GetValue(record.GetType(), MembersOf))
        {
            if (member.ValueIn(record) is { } value)
            {
                Write(json.Append(separator).Append(member.Key), value);
                separator = ',';
            }
        }

        return json.Append(separator == ',' ? "}" : "{}");
    }

    private static StringBuilder WriteText(StringBuilder json, string text)
    {
        json.Append('"');
        var written = 0;
        for (var i = 0; i < text.Length; i++)
        {
            if (text[i] is < ' ' or > '~' or '"' or '\\' or '<')
            {
                json.Append(text, written, i - written).Append(EscapeAt(text, i));
                written = i + 1;
            }
        }

        return json.Append(written == 0 ? text : text[written..]).Append('"');
    }

    /// <summary>Strict readers refuse half of a surrogate pair.</summary>
    private static string EscapeAt(string text, int i) => text[i] switch
    {
        '"' => "\\\"",
        '\n' => @"\n",
        _ when char.IsSurrogate(text[i]) && !char.IsSurrogatePair(text, i) && !(i > 0 && char.IsSurrogatePair(text, i - 1)) => @"\ufffd",
        var other => @"\u" + ((int)other).ToString("x4", CultureInfo.InvariantCulture),
    };

    private static Member[] MembersOf(Type record) => Array.ConvertAll(PropertiesOf(record), property => new Member(property));

    private sealed class Member(PropertyInfo property)
    {
        public string Key { get; } = $"\"{NameOf(property.Name)}\":";

        public object? ValueIn(object record) => property.GetValue(record);
    }
}
