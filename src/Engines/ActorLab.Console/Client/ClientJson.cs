using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace ActorLab.Console;

/// <summary>
/// What a client sends and fetches, without the serializer. <c>pbm</c> starts anew for each command, and even a generated serializer
/// would add a quarter to its processor time. Unknown fields are ignored.
/// </summary>
public static class ClientJson
{
    public static ReadOnlyMemory<byte> Write(Call call)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer, new JsonWriterOptions { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
        json.WriteStartObject();
        json.WriteString("palette", call.Palette);
        json.WriteString("command", call.Command);
        json.WriteStartObject("arguments");
        foreach (var (name, values) in call.Arguments)
        {
            json.WriteStartArray(name);
            foreach (var value in values)
            {
                json.WriteStringValue(value);
            }

            json.WriteEndArray();
        }

        json.WriteEndObject();
        json.WriteEndObject();
        json.Flush();
        return buffer.WrittenMemory;
    }

    /// <exception cref="JsonException">The text has another shape.</exception>
    public static Definitions ReadDefinitions(byte[] utf8) => new(Read(utf8, "palettes", json => ListOf(json, PaletteOf)));

    /// <exception cref="JsonException">The text has another shape.</exception>
    public static Completions ReadCompletions(byte[] utf8) => new(Read(utf8, "values", json => ListOf(json, TextOf)));

    /// <exception cref="JsonException">The text has another shape.</exception>
    internal static string ReadRefusal(byte[] utf8) => Read(utf8, "error", TextOf);

    private static T Read<T>(byte[] utf8, string name, Func<JsonElement, T> read)
    {
        using var json = JsonDocument.Parse(utf8);
        try
        {
            return read(json.RootElement.GetProperty(name));
        }
        catch (Exception e) when (e is InvalidOperationException or KeyNotFoundException or FormatException or ArgumentException or OverflowException)
        {
            throw new JsonException(e.Message, e);
        }
    }

    private static Palette PaletteOf(JsonElement json) => new(Text(json, "name"), Text(json, "description"), ListOf(json.GetProperty("commands"), CommandOf))
    {
        Aliases = json.TryGetProperty("aliases", out var aliases) ? ListOf(aliases, TextOf) : null,
    };

    private static Command CommandOf(JsonElement json) => new(Text(json, "name"), Text(json, "description"))
    {
        Parameters = ListOf(json.GetProperty("parameters"), ParameterOf),
        Example = Text(json, "example"),
        TimeLimit = TimeSpan.ParseExact(Text(json, "timeLimit"), "c", null),
        RunsAtPrompt = Flag(json, "runsAtPrompt"),
        MayWaitForOthers = Flag(json, "mayWaitForOthers"),
        GoesOn = json.TryGetProperty("goesOn", out var goesOn) ? goesOn.GetString() : null,
    };

    private static Parameter ParameterOf(JsonElement json) =>
        new(Text(json, "name"), Text(json, "description"), Enum.Parse<ParameterKind>(Text(json, "kind"), ignoreCase: true))
        {
            Positional = Flag(json, "positional"),
            Mandatory = Flag(json, "mandatory"),
            Default = json.TryGetProperty("default", out var value) ? value.GetString() : null,
            Allowed = ListOf(json.GetProperty("allowed"), TextOf),
            Minimum = json.TryGetProperty("minimum", out var minimum) ? minimum.GetDouble() : null,
            AboveMinimum = Flag(json, "aboveMinimum"),
            Maximum = json.TryGetProperty("maximum", out var maximum) ? maximum.GetDouble() : null,
            MaxBytes = json.GetProperty("maxBytes").GetInt32(),
            MayBeEmpty = Flag(json, "mayBeEmpty"),
            ShortSwitch = json.TryGetProperty("shortSwitch", out var shortSwitch) ? shortSwitch.GetString() : null,
        };

    private static bool Flag(JsonElement json, string name) => json.TryGetProperty(name, out var flag) && flag.GetBoolean();

    private static string Text(JsonElement json, string name) => TextOf(json.GetProperty(name));

    private static string TextOf(JsonElement json) => json.GetString() ?? throw new JsonException("A text is null.");

    private static List<T> ListOf<T>(JsonElement array, Func<JsonElement, T> read)
    {
        var items = new List<T>();
        foreach (var item in array.EnumerateArray())
        {
            items.Add(read(item));
        }

        return items;
    }
}
