using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>Answers the page's requests about its one lesson, with the session that a lab has for the same purpose.</summary>
/// <param name="hostOf">Makes the host of a lesson, given also its file on the site.</param>
internal sealed class LessonDesk(Func<LessonPlan, JsonNode, BrowserLessonHost> hostOf)
{
    private LessonSession? _session;
    private string? _next;

    private LessonSession Session => _session ?? throw new BadInput("No lesson is open.");

    public object Answer(JsonNode request) => request.Text("command") switch
    {
        "shot" => Session.ShotAt(request.Count("number") ?? 0),
        "start" => LessonJson.Of(Start(request.Object("source")), _next),
        "run" => LessonJson.Of(RunStep(request.TextOrNull("letter")), _next),
        "advance" => LessonJson.Of(Session.Skip(), _next),
        var other => throw new BadInput($"A lesson cannot {other}."),
    };

    private LessonState Start(JsonNode source)
    {
        var name = source.Text("name");
        var plan = LessonFile.Parse(name, source.Text("text"), $"The lesson {name}");
        var host = hostOf(plan, source);
        _session = new LessonSession(host, host, host);
        _next = source.TextOrNull("next");
        return _session.Start(plan);
    }

    private LessonState RunStep(string? prediction)
    {
        if (prediction is not null)
        {
            Session.Answer(prediction);
        }

        var state = Next();
        return state.Phase == LessonPhase.Ready ? Next() : state;
    }

    private LessonState Next() => Session.Next(_ => { }, CancellationToken.None).GetAwaiter().GetResult();
}
