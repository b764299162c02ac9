using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>One line of a node's output.</summary>
/// <param name="Source">Its <c>src</c>.</param>
/// <param name="Dest">Its <c>dest</c>.</param>
/// <param name="Type">That of its body; empty if it has none.</param>
/// <param name="InReplyTo">Null if the body has no such whole number.</param>
/// <param name="Body">As it was written.</param>
internal readonly record struct Envelope(string Source, string Dest, string Type, long? InReplyTo, byte[] Body)
{
    public const int MaxDepth = 256;

    private const int MaxTypeLetters = 60;

    /// <summary>The start of a line, for a sentence.</summary>
    public static string Quote(ReadOnlySpan<byte> line) =>
        SafeText.Shorten(Encoding.UTF8.GetString(line[..Math.Min(line.Length, 1_000)]), 200);

    /// <exception cref="FormatException">It is not a message. The text completes "n1 wrote".</exception>
    public static Envelope Parse(ReadOnlySpan<byte> line)
    {
        if (!Utf8.IsValid(line))
        {
            throw new FormatException("a line that is not UTF-8");
        }

        try
        {
            var json = new Utf8JsonReader(line, new JsonReaderOptions { MaxDepth = MaxDepth });
            var envelope = json.Read() && json.TokenType == JsonTokenType.StartObject
                ? ReadFields(ref json, line)
                : throw new JsonException();
            return json.Read() ? throw new JsonException() : envelope;
        }
        catch (InvalidOperationException)
        {
            throw new FormatException("a name or a type that is not valid Unicode");
        }
        catch (JsonException)
        {
            throw new FormatException(line.Count("{"u8) + line.Count("["u8) > MaxDepth
                ? $"a line that is not one JSON object, or is nested more than {MaxDepth} deep"
                : "a line that is not one JSON object (standard output is for messages, one a line; logs go to standard error)");
        }
    }

    private static Envelope ReadFields(ref Utf8JsonReader json, ReadOnlySpan<byte> line)
    {
        var read = new Envelope(null!, null!, "", null, null!);
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            if (json.ValueTextEquals("src"u8))
            {
                read = read with { Source = Name(ref json, "src") };
            }
            else if (json.ValueTextEquals("dest"u8))
            {
                read = read with { Dest = Name(ref json, "dest") };
            }
            else if (json.ValueTextEquals("body"u8))
            {
                json.Read();
                var start = (int)json.TokenStartIndex;
                read = ReadBody(ref json, read) with { Body = line[start..(int)json.BytesConsumed].ToArray() };
            }
            else if (json.ValueTextEquals("id"u8))
            {
                json.Skip();
            }
            else
            {
                throw new FormatException(
                    $"a message with the key \"{SafeText.Shorten(json.GetString()!, 40)}\" beside \"src\", \"dest\" and \"body\" "
                    + "(everything else belongs into the body)");
            }
        }

        return (read.Source is null ? "src" : read.Dest is null ? "dest" : read.Body is null ? "body" : null) is { } missing
            ? throw new FormatException($"a message without \"{missing}\" (each has \"src\", \"dest\" and \"body\")")
            : read;
    }

    private static string Name(ref Utf8JsonReader json, string key) => json.Read() && json.TokenType == JsonTokenType.String
        ? json.GetString()!
        : throw new FormatException($"a message whose \"{key}\" is not a string, such as \"n1\"");

    /// <summary>Between nodes any body is allowed, so nothing is refused here.</summary>
    private static Envelope ReadBody(ref Utf8JsonReader json, Envelope read)
    {
        if (json.TokenType != JsonTokenType.StartObject)
        {
            json.Skip();
            return read;
        }

        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            var (isType, isReply) = (json.ValueTextEquals("type"u8), json.ValueTextEquals("in_reply_to"u8));
            json.Read();
            if (isType && json.TokenType == JsonTokenType.String && json.GetString() is { } type)
            {
                read = read with { Type = type.Length > MaxTypeLetters ? type[..MaxTypeLetters] : type };
            }
            else if (isReply && json.TokenType == JsonTokenType.Number && json.TryGetInt64(out var number))
            {
                read = read with { InReplyTo = number };
            }

            json.Skip();
        }

        return read;
    }
}
