using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Looks into a file that may be JSON, to tell its kind. An editor may have put its keys in any order.</summary>
public static class JsonFields
{
    private const int MaxTokenBytes = 64 << 20;

    private static readonly JsonReaderOptions Lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <returns>The text of a field of the first object, empty for another value, and null if the field is not found.</returns>
    public static string? Find(Stream file, string name)
    {
        using var text = new StrictTextReader(file);
        var window = new TextWindow(text, MaxTokenBytes);
        var state = new JsonReaderState(Lenient);
        var isNext = false;
        try
        {
            while (!window.IsLast)
            {
                window.Double();
                var reader = new Utf8JsonReader(window.Bytes, isFinalBlock: false, state);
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
                window.Skip((int)reader.BytesConsumed);
            }
        }
        catch (Exception e) when (e is JsonException or FormatException or InvalidOperationException)
        {
            // Not JSON, or damaged from here on.
        }

        return isNext ? "" : null;
    }
}
