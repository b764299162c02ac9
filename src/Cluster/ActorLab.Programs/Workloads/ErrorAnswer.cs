using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>An answer of the type <c>error</c>. It is the reply of its operation in the history.</summary>
/// <param name="Code">Null if it has none that is a whole number.</param>
/// <param name="Text">Shortened; null if it has none.</param>
public sealed record ErrorAnswer(long? Code, string? Text)
{
    public const int KeyDoesNotExist = 20;

    private static readonly Dictionary<long, string> Names = new()
    {
        [0] = "timeout",
        [1] = "node-not-found",
        [10] = "not-supported",
        [11] = "temporarily-unavailable",
        [12] = "malformed-request",
        [13] = "crash",
        [14] = "abort",
        [KeyDoesNotExist] = "key-does-not-exist",
        [21] = "key-already-exists",
        [22] = "precondition-failed",
        [30] = "txn-conflict",
    };

    public string Name => Names.GetValueOrDefault(Code ?? -1, "unknown");

    /// <summary>Whether the operation did not happen and never will.</summary>
    public bool IsDefinite => Name is not ("timeout" or "crash" or "unknown");

    /// <summary>Null if the answer is not an error.</summary>
    public static ErrorAnswer? Of(JsonNode? body) => body is JsonObject fields && TextOf(fields["type"]) == "error"
        ? new(Answers.WholeOf(fields["code"]), TextOf(fields["text"]) is { } text ? SafeText.Shorten(text, 200) : null)
        : null;

    public override string ToString() =>
        (Code is null ? "an error without a code" : $"error {Code} ({Name})") + (Text is null ? "" : $": \"{Text}\"");

    private static string? TextOf(JsonNode? value)
    {
        try
        {
            return value?.GetValueKind() == JsonValueKind.String ? (string?)value : null;
        }
        catch (InvalidOperationException)
        {
            return null; // half a surrogate pair
        }
    }
}
