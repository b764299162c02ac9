using System.Text.Json;
using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary>Looks into a file that may be JSON, to tell its kind. An editor may have put its keys in any order.</summary>
internal static class JsonFields
{
    private const int MaxTokenBytes = 64 << 20;

    private static readonly JsonReaderOptions Lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <returns>The text of a field of the first object, empty for another value, and null if the field is not found.</returns>
    public static string? Find(Stream file, string name)
    {
        using var text = new Utf8Stream(file);
        var buffer = new byte[16 << 10];
        var state = new JsonReaderState(Lenient);
        var (filled, isNext) = (0, false);
        try
        {
            while (text.Read(buffer.AsSpan(filled)) is > 0 and var count)
            {
                filled += count;
                var reader = new Utf8JsonReader(buffer.AsSpan(0, filled), isFinalBlock: false, state);
                while (reader.Read())
                {
                    if (isNext)
                    {
                        return reader.TokenType == JsonTokenType.String ? reader.GetString() : "";
                    }

                    if (reader is { CurrentDepth: 0, TokenType: not JsonTokenType.StartObject })
                    {
                        return null;
                    }

                    isNext = reader is { CurrentDepth: 1, TokenType: JsonTokenType.PropertyName } && reader.ValueTextEquals(name);
                }

                state = reader.CurrentState;
                filled -= (int)reader.BytesConsumed;
                buffer.AsSpan((int)reader.BytesConsumed, filled).CopyTo(buffer);
                if (filled == buffer.Length && filled < MaxTokenBytes)
                {
                    Array.Resize(ref buffer, 2 * filled);
                }
            }
        }
        catch (Exception e) when (e is JsonException or FormatException or InvalidOperationException)
        {
            // Not JSON, or damaged from here on.
        }

        return isNext ? "" : null;
    }
}
