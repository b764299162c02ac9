using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>What the reader is told about a text of settings.</summary>
internal sealed record SettingsReport(string? ForLink, List<HoconSetting> Used, List<IgnoredSetting> Ignored);

/// <summary>Answers the page's requests, in the protocol of the algorithms' <see cref="Engine"/>. It holds one run or lesson.</summary>
/// <param name="report">Tells the page how far a long answer is.</param>
/// <param name="load">Loads a reader's compiled program, or for null the one that comes with the engine.</param>
/// <param name="hostOf">Makes the host of a lesson, given also its file on the site.</param>
public sealed class ClusterEngine(
    Action<string> report,
    Func<Compiled?, IPageApplication> load,
    Func<Workbench.LessonPlan, JsonNode, BrowserLessonHost> hostOf)
{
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
        PageRequest.Mask mask => SharedRun.Answer(mask, SettingsToShare(mask)?.Sources, _program?.Typed),
        PageRequest.MaskTexts picture => SharedRun.MaskTexts(picture),
        PageRequest.Spec spec => Application.ToSpec(Run, spec),
        PageRequest.Lesson lesson => Learn(lesson),
        ClusterPageRequest.Settings settings => Examine(settings.Hocon),
        ClusterPageRequest.PlanSearch search => Application.PlanSearch(Run, search),
        ClusterPageRequest.TrySeed trial => Application.Try(trial, report),
        _ => new RunRequests(Run).Answer(request),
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
        var setup = ClusterSetup.Read(saved.Object("setup"));
        _run = new ClusterRun(setup, Application, report, request.RecordsMessages) { CanBeStopped = true };
        foreach (var moves in branches)
        {
            Run.GoTo(0);
            var leftOut = Run.Restore(moves);
            trouble ??= leftOut;
        }

        Run.Choose(branch);
        Run.GoTo(at);
        return ClusterFrames.Of(Run, request.Actors) with { About = ClusterFrames.About(Run), Trouble = trouble };
    }
}
