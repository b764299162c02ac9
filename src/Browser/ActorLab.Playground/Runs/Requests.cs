using System.Reflection;
using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>The protocol between the page and an engine.</summary>
public static class Requests
{
    private const int MaxSentence = 600;

    /// <summary>Takes a JSON object whose field <c>do</c> names the request. A refusal is an object with the field <c>error</c>.</summary>
    public static string Answer(string request, Func<JsonNode, object?> handle)
    {
        try
        {
            return handle(JsonNode.Parse(request)!) is { } answer ? FrameJson.Of(answer) : "{}";
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            var cause = error is TargetInvocationException or TypeInitializationException ? error.GetBaseException() : error;
            var sentence = cause is BadInput or CommandFailed or FormatException or ArgumentException or NotSupportedException
                ? cause.Message
                : $"The code threw {cause.GetType().Name}: {cause.Message}";
            return FrameJson.Of(new JsonObject { ["error"] = SafeText.Shorten(sentence, MaxSentence) });
        }
    }
}
