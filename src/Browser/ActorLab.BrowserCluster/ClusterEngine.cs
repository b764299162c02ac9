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
/// <param name="load">Loads a reader's compiled program, or for null the one that comes with the engine.</param>
/// <param name="hostOf">Makes the host of a lesson, given also its file on the site.</param>
public sealed class ClusterEngine(
    Action<string> report,
    Func<Compiled?, IPageApplication> load,
    Func<Workbench.LessonPlan, JsonNode, BrowserLessonHost> hostOf)
{
    private const int MaxMomentsAtOnce = 20;

    private ClusterRun? _run;
    private BrowserLessonHost? _host;
    private IPageApplication? _program;

    private IPageApplication Application => _program ??= load(null);

    private LessonDesk Lessons => field ??= new((plan, source) => _host = hostOf(plan, source));

    private ClusterRun Run => _run ?? throw new BadInput("No run is open.");

    public string Ask(string request) => Requests.Answer(request, Answer, typeof(ClusterPageRequest));

    private object? Answer(EngineRequest request) => request switch
    {
        PageRequest.Use use => Use(use),
        PageRequest.Open open => Open(open),
        PageRequest.Command command => Execute(command),
        FrameRequest move => Move(move),
        PageRequest.Reply reply => Run.Now.ReplyTo(reply.Id),
        PageRequest.Mask mask => SharedRun.Answer(mask, SettingsToShare(mask)?.Sources, _program?.Typed),
        PageRequest.MaskTexts picture => SharedRun.MaskTexts(picture),
        PageRequest.Spec spec => Application.ToSpec(Run, spec),
        PageRequest.Lesson lesson => Learn(lesson),
        ClusterPageRequest.Search search => new SearchReport(Run.Cursor.Search(search.Words, search.Show)),
        ClusterPageRequest.Settings settings => Examine(settings.Hocon),
        ClusterPageRequest.Report =>
            new RunReport($"{Run.Now.TraceHash:x16}", Run.Now.Requests, [.. Run.Now.Path().SelectMany(moment => moment.News)]),
        _ => throw Requests.Unknown(request),
    };

    /// <summary>Says whose actors the next runs have: a reader's, or else the built-in ones.</summary>
    private object? Use(PageRequest.Use request)
    {
        var code = request.Assembly is { } text ? Compiled.Parse(text) : null;
        _run = null;
        _program = code is null ? null : load(code);
        return null;
    }

    private object Learn(PageRequest.Lesson request)
    {
        if (request.Code is { } code && _host is IRunsReadersCode host)
        {
            host.Offer(code.Text, code.Assembly);
        }

        return Lessons.Answer(request);
    }

    /// <summary>Until a program is compiled, the application is the built-in one, whose rules would drop the program's own keys.</summary>
    private NodeSettings? SettingsToShare(PageRequest.Mask request) => request.Hocon is not { } hocon ? null
        : request.IsOfProgram && !Application.IsOwn ? new NodeSettings(hocon, new SettingRules { KeepsAddresses = true })
        : Application.SettingsOf(hocon);

    private SettingsReport Examine(string? hocon)
    {
        var settings = Application.SettingsOf(hocon);
        return new SettingsReport(settings.ForLink, settings.Used, settings.Ignored);
    }

    private Frame Open(PageRequest.Open request)
    {
        var saved = request.Saved;
        var branches = saved.List("branches").Select(moves => moves.Texts("A branch")).Take(ClusterRun.MaxBranches).ToList();
        var branch = saved.Count("branch") ?? 0;
        var at = saved.Count("at") ?? int.MaxValue;
        string? trouble = null;
        _run = new ClusterRun(ClusterSetup.Read(saved.Object("setup")), Application, report, request.RecordsMessages);
        foreach (var moves in branches)
        {
            Run.GoTo(0);
            foreach (var move in moves)
            {
                try
                {
                    Run.Restore(move);
                }
                catch (BadInput) when (Run.Now.Ending is not null)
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
        return ClusterFrames.Of(Run, request.Actors) with { About = ClusterFrames.About(Run), Trouble = trouble };
    }

    private Frame Execute(PageRequest.Command command)
    {
        var reply = Run.Obey(command.Line);
        var answer = reply == Run.Now.Reply ? Run.Now.ReplyTo(reply.Id) : Replies.Of(reply);
        return ClusterFrames.Of(Run, command.Actors) with { Reply = answer };
    }

    private Frame Move(FrameRequest move)
    {
        var look = move.Actors ?? new();
        switch (move)
        {
            case ClusterPageRequest.NextMessage:
                Run.Cursor.Next(look);
                break;
            case ClusterPageRequest.PreviousMessage:
                Run.Cursor.Previous(look);
                break;
            case ClusterPageRequest.GoToStep(var moment, var step):
                Run.Cursor.GoTo(moment, step);
                break;
            case ClusterPageRequest.GoInTrail(var step):
                Run.Cursor.GoToStepOfTrail(look, step);
                break;
            case PageRequest.Stay:
                break;
            default:
                Run.Cursor.Clear();
                MoveByMoments(move);
                break;
        }

        return ClusterFrames.Of(Run, move.Actors);
    }

    private void MoveByMoments(FrameRequest move)
    {
        switch (move)
        {
            case PageRequest.Next next:
                Advance(Math.Min(next.Count, MaxMomentsAtOnce));
                break;
            case PageRequest.Step:
                Advance(1);
                break;
            case PageRequest.Back:
                Run.GoTo(Run.Now.Number - 1);
                break;
            case PageRequest.Go { Time: { } time }:
                Run.GoToTime(time);
                break;
            case PageRequest.Go go:
                Run.GoTo(go.To);
                break;
            case PageRequest.Branch branch:
                Run.Choose(branch.Number);
                break;
            case PageRequest.Take:
                Run.Take(ClusterRun.TimePasses);
                break;
            default:
                throw Requests.Unknown(move);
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
