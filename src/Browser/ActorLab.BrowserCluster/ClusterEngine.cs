using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>What the reader is told about a text of settings.</summary>
internal sealed record SettingsReport(string? ForLink, List<HoconSetting> Used, List<IgnoredSetting> Ignored);

/// <summary>How a run has gone up to the moment that is shown. Its events come oldest first.</summary>
internal sealed record RunReport(string TraceHash, RequestTotals Requests, AkkaEvent[] Events);

/// <summary>What a search of the run has found, the newest first.</summary>
internal sealed record SearchReport(RecordLine[] Lines);

/// <summary>Answers the page's requests, in the protocol of the algorithms' <see cref="Engine"/>. It holds one run or lesson.</summary>
/// <param name="report">Tells the page how far a long answer is.</param>
/// <param name="builtIn">Runs until a program is loaded.</param>
/// <param name="loadProgram">Loads a compiled program; null in the small engine, which runs none.</param>
/// <param name="hostOf">Makes the host of a lesson, given also its file on the site.</param>
public sealed class ClusterEngine(
    Action<string> report,
    IPageApplication builtIn,
    Func<Compiled, IPageApplication>? loadProgram,
    Func<Workbench.LessonPlan, JsonNode, BrowserLessonHost> hostOf)
{
    private const int MaxMomentsAtOnce = 20;

    private ClusterRun? _run;
    private BrowserLessonHost? _host;
    private IPageApplication? _program;

    private IPageApplication Application => _program ?? builtIn;

    private LessonDesk Lessons => field ??= new((plan, source) => _host = hostOf(plan, source));

    private ClusterRun Run => _run ?? throw new BadInput("No run is open.");

    public object? Answer(JsonNode request) => request.Text("do") switch
    {
        "use" => Use(request),
        "open" => Open(request),
        "search" =>
            new SearchReport(Run.Cursor.Search(request.Text("words"), Enum.Parse<WantedSteps>(request.Text("show"), ignoreCase: true))),
        "settings" => Examine(request.TextOrNull("hocon")),
        "mask" => SharedRun.Answer(request, SettingsToShare(request)?.Sources, Application.Typed),
        "mask-texts" => SharedRun.MaskTexts(request),
        "report" => new RunReport($"{Run.Now.TraceHash:x16}", Run.Now.Requests, [.. Run.Now.Path().SelectMany(moment => moment.News)]),
        "command" => Obey(request),
        "spec" => Application.ToSpec(Run, request),
        "reply" => Run.Now.ReplyTo(request.Text("id")),
        "lesson" => Learn(request),
        var move => Move(move, request),
    };

    /// <summary>Says whose actors the next runs have: a reader's, or else the built-in ones.</summary>
    private object? Use(JsonNode request)
    {
        var code = request.TextOrNull("assembly") is { } text ? Compiled.Parse(text) : null;
        _run = null;
        _program = code is null ? null : loadProgram!(code);
        return null;
    }

    private object Learn(JsonNode request)
    {
        if (request["code"] is JsonObject code && _host is IRunsReadersCode host)
        {
            host.Offer(code.Text("text"), code.Text("assembly"));
        }

        return Lessons.Answer(request);
    }

    /// <summary>Until a program is compiled, the application is the built-in one, whose rules would drop the program's own keys.</summary>
    private NodeSettings? SettingsToShare(JsonNode request) => request.TextOrNull("hocon") is not { } hocon ? null
        : request.Flag("isOfProgram") && !Application.IsOwn ? new NodeSettings(hocon, new SettingRules { KeepsAddresses = true })
        : Application.SettingsOf(hocon);

    private SettingsReport Examine(string? hocon)
    {
        var settings = Application.SettingsOf(hocon);
        return new SettingsReport(settings.ForLink, settings.Used, settings.Ignored);
    }

    /// <summary>A request says what the page shows of the actors, if it shows them.</summary>
    private static ActorsLook? LookOf(JsonNode request) => request["actors"] is JsonObject look
        ? new(look.TextOrNull("node"), look.Count("actor") ?? 0, look.Count("follows") ?? 0, look.Flag("withAkka"))
        : null;

    private Frame Open(JsonNode request)
    {
        var saved = request.Object("saved");
        var branches = saved.List("branches").Select(moves => moves.Texts("A branch")).Take(ClusterRun.MaxBranches).ToList();
        var branch = saved.Count("branch") ?? 0;
        var at = saved.Count("at") ?? int.MaxValue;
        string? trouble = null;
        _run = new ClusterRun(ClusterSetup.Read(saved.Object("setup")), Application, report, request.Flag("recordsMessages", true));
        foreach (var moves in branches)
        {
            Run.GoTo(0);
            foreach (var move in moves)
            {
                try
                {
                    Run.Restore(move);
                }
                catch (BadInput) when (Application.IsOwn && Run.Now.Ending is not null)
                {
                    break; // The frame says why the run has ended.
                }
                catch (Exception error) when (error is BadInput or CommandFailed)
                {
                    // With other settings, a node may be down at the time of a command. The later faults still matter.
                    trouble ??= $"A step at {Run.Now.Name} was left out. {error.Message}";
                }
            }
        }

        Run.Choose(branch);
        Run.GoTo(at);
        return ClusterFrames.Of(Run, LookOf(request)) with { About = ClusterFrames.About(Run), Trouble = trouble };
    }

    private Frame Obey(JsonNode request)
    {
        var reply = Run.Obey(request.Text("line"));
        var answer = reply == Run.Now.Reply ? Run.Now.ReplyTo(reply.Id) : Replies.Of(reply);
        return ClusterFrames.Of(Run, LookOf(request)) with { Reply = answer };
    }

    private Frame Move(string move, JsonNode request)
    {
        var look = LookOf(request);
        switch (move)
        {
            case "next-message":
                Run.Cursor.Next(look ?? new());
                break;
            case "previous-message":
                Run.Cursor.Previous(look ?? new());
                break;
            case "go-to-step":
                Run.Cursor.GoTo(request.Count("moment") ?? 0, request.Count("step"));
                break;
            case "go-in-trail":
                Run.Cursor.GoToStepOfTrail(look ?? new(), request.Count("step") ?? 0);
                break;
            case "stay":
                break;
            default:
                Run.Cursor.Clear();
                MoveByMoments(move, request);
                break;
        }

        return ClusterFrames.Of(Run, look);
    }

    private void MoveByMoments(string move, JsonNode request)
    {
        switch (move)
        {
            case "next" or "step":
                Advance(Math.Min(request.Count("count") ?? 1, MaxMomentsAtOnce));
                break;
            case "back":
                Run.GoTo(Run.Now.Number - 1);
                break;
            case "go" when request.Number("time") is { } time:
                Run.GoToTime(time);
                break;
            case "go":
                Run.GoTo(request.Count("to") ?? 0);
                break;
            case "branch":
                Run.Choose(request.Count("number") ?? 0);
                break;
            case "take":
                Run.Take(ClusterRun.TimePasses);
                break;
            default:
                throw new FormatException($"The engine cannot {move}.");
        }
    }

    /// <summary>A page in a hurry asks for several moments at once, but still sees each one that has an event.</summary>
    private void Advance(int moments)
    {
        do
        {
            Run.Next();
        }
        while (--moments > 0 && Run.Now.News.Length == 0);
    }
}
