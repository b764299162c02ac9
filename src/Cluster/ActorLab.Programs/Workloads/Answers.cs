using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>The field that an answer has beside <c>type</c>, <c>in_reply_to</c> and <c>msg_id</c>. None has more than one.</summary>
/// <param name="Name">Its key.</param>
/// <param name="Example">A value, as JSON.</param>
public sealed record AnswerField(string Name, string Example);

/// <summary>In the history, the reply of an operation whose answer had the wrong form. The operation's reason says more.</summary>
internal sealed record MalformedAnswer
{
    public static readonly MalformedAnswer Instance = new();

    public override string ToString() => "a malformed answer";
}

/// <summary>Reads answers as strictly as Maelstrom does. What is wrong is the message of a <see cref="FormatException"/>.</summary>
internal static class Answers
{
    public const string Unreadable = "it is nested too deep, or has a text that is not valid Unicode";

    /// <summary>Every id and every value that was read stays in the history.</summary>
    private const int MaxValueBytes = 4096;

    private static readonly JsonSerializerOptions Deep = new() { MaxDepth = Envelope.MaxDepth };

    /// <summary>Checks the keys of an answer, and returns the value of its field.</summary>
    public static JsonElement FieldOf(JsonNode? answer, string asked, AnswerField? field)
    {
        var body = answer as JsonObject ?? throw new FormatException("it is not an object");
        if (body["type"]?.GetValueKind() != JsonValueKind.String || (string?)body["type"] != $"{asked}_ok")
        {
            throw new FormatException($"its type is not \"{asked}_ok\"");
        }

        if (field is not null && !body.ContainsKey(field.Name))
        {
            throw new FormatException($"\"{field.Name}\" is missing");
        }

        foreach (var (key, value) in body)
        {
            if (key is "msg_id" or "in_reply_to" ? WholeOf(value) is null : key != "type" && key != field?.Name)
            {
                throw new FormatException(key is "msg_id" or "in_reply_to"
                    ? $"\"{key}\" is not a whole number"
                    : $"the key \"{SafeText.Shorten(key, 40)}\" does not belong there");
            }
        }

        return field is null ? default : JsonSerializer.SerializeToElement(body[field.Name], Deep);
    }

    public static string Complaint(NodeAnswer answer, string asked, AnswerField? field, string what) =>
        $"{answer.Node} answered {asked} with {Quote(answer.Body)}, but {what}. "
        + $"Expected: {{\"type\":\"{asked}_ok\",\"in_reply_to\":1{(field is null ? "" : $",\"{field.Name}\":{field.Example}")}}}";

    public static long? WholeOf(JsonNode? value) =>
        value is not JsonValue number ? null
        : number.TryGetValue(out long whole) ? whole
        : number.TryGetValue(out int small) ? small
        : null;

    /// <summary>As in Maelstrom, 1.0 is not one.</summary>
    public static long Whole(this JsonElement json) => json.ValueKind == JsonValueKind.Number && json.TryGetInt64(out var number)
        ? number
        : throw json.IsNot("a whole number of at most 64 bits");

    /// <summary>Null counts as an empty list: Go writes one so.</summary>
    public static IEnumerable<JsonElement> Items(this JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Array => json.EnumerateArray(),
        JsonValueKind.Null => [],
        _ => throw json.IsNot("a list"),
    };

    public static JsonElement.ObjectEnumerator Fields(this JsonElement json) =>
        json.ValueKind == JsonValueKind.Object ? json.EnumerateObject() : throw json.IsNot("an object");

    /// <summary>Any JSON.</summary>
    public static Edn Value(this JsonElement json) =>
        json.ValueKind == JsonValueKind.Number && json.TryGetInt64(out var number) ? new Edn.Whole(number)
        : JsonMarshal.GetRawUtf8Value(json).Length <= MaxValueBytes ? PlainValue.Of(json)
        : throw json.IsNot($"a value of at most {MaxValueBytes:N0} bytes");

    /// <summary>A value for the judges that compare texts. A string keeps its quotes, because "3" is not 3. Null for null.</summary>
    public static string? Text(this JsonElement json) =>
        json.ValueKind == JsonValueKind.Number && json.TryGetInt32(out var number) ? number.ToString(CultureInfo.InvariantCulture)
        : json.Value() is Edn.Nil ? null
        : json.GetRawText();

    /// <summary>A list of exactly so many items.</summary>
    public static JsonElement Tuple(this JsonElement json, int length, string form) =>
        json.ValueKind == JsonValueKind.Array && json.GetArrayLength() == length ? json : throw json.IsNot(form);

    public static FormatException IsNot(this JsonElement json, string expected)
    {
        var text = JsonMarshal.GetRawUtf8Value(json);
        var start = Encoding.UTF8.GetString(text[..Math.Min(text.Length, 400)]);
        return new FormatException($"{SafeText.Shorten(start, 60)} is not {expected}");
    }

    private static string Quote(JsonNode? body)
    {
        try
        {
            return body is JsonObject fields ? Envelope.Quote(Bodies.Write(fields)) : "something else";
        }
        catch (Exception e) when (e is InvalidOperationException or ArgumentException or JsonException)
        {
            return "a body that cannot be shown";
        }
    }
}
