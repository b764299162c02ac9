using System.Collections;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Equal exactly for values that are the same to a judge. Whole numbers, the usual elements, need no text.</summary>
public readonly record struct PlainId(long Number, string? Text);

/// <summary>The values of <see cref="PlainCall"/>s, from C# or from a file, in one form.</summary>
public static class PlainValue
{
    private const int MaxDepth = 32;

    /// <exception cref="ArgumentException">It is nested too deep.</exception>
    public static Edn Of(object? value) => Of(value, 0);

    /// <summary>Null if it is neither a whole number nor the text of one.</summary>
    public static long? Integer(this Edn value) => value switch
    {
        Edn.Whole whole => whole.Value,
        Edn.Atom { Value: "0" } => 0,
        Edn.Atom { Value: [>= '1' and <= '9', ..] or ['-', >= '1' and <= '9', ..] } atom
            when long.TryParse(atom.Value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) => number,
        _ => null,
    };

    public static PlainId Id(this Edn value) => value switch
    {
        _ when value.Number() is { } number => new(number, null),
        Edn.Atom atom => new(0, atom.Value),
        _ => new(1, Spell(new StringBuilder(), value).ToString()),
    };

    /// <summary>The text, cut off without building all of it: a read may have a million elements.</summary>
    public static string Brief(this Edn value, int max = 60)
    {
        if (value is not Edn.Vector { Items: var items })
        {
            return SafeText.Shorten(value.Text is "" || value.Integer() != value.Number() ? $"\"{value.Text}\"" : value.Text ?? "nil", max);
        }

        var (text, shown) = (new StringBuilder("["), 0);
        for (; shown < items.Length && text.Length < max; shown++)
        {
            text.Append(shown == 0 ? "" : " ").Append(items[shown].Brief(Math.Max(max - text.Length, 20)));
        }

        return text.Append(shown < items.Length ? $" ... {items.Length:N0} in all]" : "]").ToString();
    }

    public static void WriteTo(this Edn value, Utf8JsonWriter json)
    {
        switch (value)
        {
            case Edn.Vector vector:
                json.WriteStartArray();
                Array.ForEach(vector.Items, item => item.WriteTo(json));
                json.WriteEndArray();
                break;
            case Edn.Map map:
                json.WriteStartObject();
                foreach (var (name, field) in map.Fields)
                {
                    json.WritePropertyName(name);
                    field.WriteTo(json);
                }

                json.WriteEndObject();
                break;
            case var _ when value.Number() is { } number:
                json.WriteNumberValue(number);
                break;
            default:
                json.WriteStringValue(value.Text);
                break;
        }
    }

    /// <summary>
    /// A node that answers "3" for 3 has lost its element, so the two differ here, unlike in the models of linearizability.
    /// </summary>
    private static long? Number(this Edn value) => value is Edn.Whole or Edn.Atom { IsBare: true } ? value.Integer() : null;

    private static Edn Of(object? value, int depth) => value switch
    {
        null => Edn.None,
        Edn edn => edn,
        string text => new Edn.Atom(text),
        int number => new Edn.Whole(number),
        long number => new Edn.Whole(number),
        bool truth => new Edn.Atom(truth ? "true" : "false"),
        _ when depth == MaxDepth => throw new ArgumentException($"A plain value is nested more than {MaxDepth} deep."),
        JsonNode node => Of(JsonSerializer.SerializeToElement(node), depth),
        JsonElement json => json.ValueKind switch
        {
            JsonValueKind.Array => new Edn.Vector([.. json.EnumerateArray().Select(item => Of(item, depth + 1))]),
            JsonValueKind.Object => new Edn.Map([.. json.EnumerateObject().Select(field => (field.Name, Of(field.Value, depth + 1)))]),
            JsonValueKind.String => new Edn.Atom(json.GetString()!),
            JsonValueKind.Number =>
                new Edn.Atom(Encoding.ASCII.GetString(JsonNumber.Plain(Encoding.ASCII.GetBytes(json.GetRawText()))), IsBare: true),
            JsonValueKind.True or JsonValueKind.False => new Edn.Atom(json.GetRawText()),
            _ => Edn.None,
        },
        IEnumerable items => Collection([.. items.Cast<object?>()], depth + 1),
        _ => new Edn.Atom(Convert.ToString(value, CultureInfo.InvariantCulture) ?? "", IsBare: value is IConvertible),
    };

    /// <summary>Dictionaries and Core's maps have only their pairs in common.</summary>
    private static Edn Collection(object?[] items, int depth)
    {
        if (items is not [{ } first, ..] || first.GetType() is not { IsGenericType: true } pair
            || pair.GetGenericTypeDefinition() != typeof(KeyValuePair<,>))
        {
            return new Edn.Vector(Array.ConvertAll(items, item => Of(item, depth)));
        }

        var (key, value) = (pair.GetProperty("Key")!, pair.GetProperty("Value")!);
        return new Edn.Map(Array.ConvertAll(items, item => (Of(key.GetValue(item), depth).Text ?? "nil", Of(value.GetValue(item), depth))));
    }

    /// <summary>Texts carry their length, so that no two values are spelt alike. The order of a map's fields does not count.</summary>
    private static StringBuilder Spell(StringBuilder text, Edn value) => value switch
    {
        Edn.Vector vector => vector.Items.Aggregate(text.Append('['), Spell).Append(']'),
        Edn.Map map => map.Fields.OrderBy(field => field.Name, StringComparer.Ordinal)
            .Aggregate(text.Append('{'), (before, field) => Spell(Spell(before, new Edn.Atom(field.Name)), field.Value)).Append('}'),
        _ => value.Text is { } word ? text.Append(word.Length).Append(value.Number() is null ? ':' : '#').Append(word) : text.Append('-'),
    };
}
