using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>Answers the page's requests about its one lesson, with the session that a lab has for the same purpose.</summary>
/// <param name="hostOf">Makes the host of a lesson, given also its file on the site.</param>
public sealed class LessonDesk(Func<LessonPlan, JsonNode, BrowserLessonHost> hostOf)
{
    private LessonSession? _session;
    private BrowserLessonHost? _host;
    private string? _next;

    private LessonSession Session => _session ?? throw new BadInput("No lesson is open.");

    public object Answer(PageRequest.Lesson request) => request.Command switch
    {
        LessonCommandName.Shot => Session.ShotAt(request.Number),
        LessonCommandName.Palettes => new StageCommands(Descriptions.Of(_host?.Palettes ?? new([]))),
        _ => LessonJson.Of(Execute(request), _next),
    };

    /// <summary>A host in a browser never waits, so its tasks have ended when they are returned.</summary>
    private static LessonState ResultOf(Task<LessonState> work) => work.GetAwaiter().GetResult();

    private LessonState Execute(PageRequest.Lesson request) => request.Command switch
    {
        LessonCommandName.Start => Start(request.Source, request.Step),
        LessonCommandName.Run => RunStep(request.Letter),
        LessonCommandName.Advance => Session.Current.State?.Phase == LessonPhase.Seen ? Next() : Session.Skip(),
        LessonCommandName.Move => ResultOf(Session.Move(request.Line, _ => { }, CancellationToken.None)),
        LessonCommandName.Undo => Session.Undo(),
        LessonCommandName.Ponder => ResultOf(Session.Ponder(CancellationToken.None)),
        _ => throw Requests.Unknown(request),
    };

    private LessonState Start(JsonNode source, int step)
    {
        var name = source.Text("name");
        var plan = source["solution"] is null
            ? LessonFile.Parse(name, source.Text("text"), $"The lesson {name}")
            : PuzzleLevel.PlanOf(source);
        _host = hostOf(plan, source);
        if (source.Flag("isOwn"))
        {
            _host.RequireCommands(plan);
        }

        _session = new LessonSession(_host, _host, _host);
        _next = source.TextOrNull("next");
        _session.Start(plan);
        return ResultOf(_session.GoTo(Math.Clamp(step, 1, plan.Steps.Count), CancellationToken.None));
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

    private LessonState Next() => ResultOf(Session.Next(_ => { }, CancellationToken.None));
}

/// <summary>The commands that the stage of a goal can give.</summary>
internal sealed record StageCommands(PaletteFrame[] Palettes);
