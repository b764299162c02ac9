using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>A command's <c>outputs</c>, as a lab sends them. While it waits, it has an <c>id</c> by which the page asks again.</summary>
internal static class ReplyJson
{
    public static JsonObject At(Moment now, string id)
    {
        if (now.Scene.Waiting.FirstOrDefault(reply => reply.Id == id) is not { } waiting)
        {
            return now.Path().SelectMany(moment => moment.Scene.Answered).FirstOrDefault(reply => reply.Id == id) is { } answered
                ? Of(answered)
                : Failed([], "You went back to before this command.");
        }

        if (now.Scene.Ending is not null)
        {
            return Failed([], "The run ended before the answer came.");
        }

        var json = Of([new Output.Progress($"Waiting for {waiting.Awaited}. Time passes only while you play or step.")]);
        json["id"] = id;
        return json;
    }

    public static JsonObject Of(Reply ended) => ended.Failure switch
    {
        null => Of([.. ended.Outputs, new Output.Exit(ExitCode.Success)]),
        BadInput or CommandFailed => Failed(ended.Outputs, ended.Failure.Message),
        var error => Failed(ended.Outputs, $"The code threw {error.GetType().Name}: {error.Message}"),
    };

    private static JsonObject Failed(List<Output> outputs, string sentence) =>
        Of([.. outputs, new Output.Error(sentence), new Output.Exit(ExitCode.Failed)]);

    private static JsonObject Of(List<Output> outputs) => new() { ["outputs"] = outputs.ToJson(OutputJson.Write) };
}
