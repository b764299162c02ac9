namespace ActorLab.Playground;

/// <summary>What a command has printed, as the page gets it.</summary>
public static class Replies
{
    public static ReplyFrame At(Moment now, string id)
    {
        if (now.Scene.Waiting.FirstOrDefault(reply => reply.Id == id) is not { } waiting)
        {
            return AnsweredBy(now, id) is { } answered ? Of(answered) : Failed([], "You went back to before this command.");
        }

        if (now.Scene.Ending is not null)
        {
            return Failed([], "The run ended before the answer came.");
        }

        return Pending(waiting);
    }

    public static ReplyFrame Pending(Reply reply) =>
        Of([new Output.Progress($"Waiting for {reply.Awaited}. Time passes only while you play or step.")]) with { Id = reply.Id };

    public static ReplyFrame Of(Reply ended) => ended.Failure switch
    {
        null => Of([.. ended.Outputs, new Output.Exit(ExitCode.Success)]),
        BadInput or CommandFailed => Failed(ended.Outputs, ended.Failure.Message),
        var error => Failed(ended.Outputs, $"The code threw {error.GetType().Name}: {error.Message}"),
    };

    private static Reply? AnsweredBy(Moment now, string id)
    {
        for (var moment = now; moment is not null; moment = moment.Before)
        {
            if (moment.Scene.Answered.FirstOrDefault(reply => reply.Id == id) is { } answered)
            {
                return answered;
            }
        }

        return null;
    }

    public static ReplyFrame Failed(List<Output> outputs, string sentence) =>
        Of([.. outputs, new Output.Error(sentence), new Output.Exit(ExitCode.Failed)]);

    private static ReplyFrame Of(List<Output> outputs) => new([.. outputs.Select(OutputJson.Write)]);
}
