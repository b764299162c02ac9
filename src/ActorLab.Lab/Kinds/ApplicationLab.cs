using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>A lab whose nodes run a user's Akka.NET application, from <c>--app</c>, or the built-in one.</summary>
internal sealed class ApplicationLab : AkkaLab
{
    private readonly AppNodes _app;
    private readonly LiveApp _users;
    private bool _hasTriedSetUp;

    /// <summary>False in the lab of <c>lab learn</c>, which starts its nodes itself.</summary>
    private bool _isLaunched;

    public ApplicationLab(LabParts parts, AppNodes app)
        : this(parts, app, new LiveApp(app, parts.Supervisor, parts.Survey, parts.Nodes, parts.Faults))
    {
    }

    private ApplicationLab(LabParts parts, AppNodes app, LiveApp users)
        : base(parts, live => new AppFrame(
            parts.Supervisor, node => new NodeWatch(parts.Supervisor, parts.Nodes, parts.Folder, node), app.Reports, users, live)
        {
            RecordsMessages = app.Application.Request.RecordsMessages,
        })
    {
        _app = app;
        _users = users;
    }

    public override string Summary => $"{Counted.Of(_app.Application.Nodes.Count, "node")}, running {_app.Application.Name}";

    public override string StatusCommand => "cluster show";

    public override IEnumerable<string> SuggestedCommands => [StatusCommand, .. Suggestions.Faults(Parts.Options, Parts.HasResolver)];

    public override string? LessonHint =>
        _app.Application.IsBuiltIn ? $"lab learn {AkkaCourse.Lessons[0].Name} begins a course on this bank." : null;

    protected override FaultHosts FaultHost => FaultHosts.ApplicationProcesses;

    protected override LinkSyntax[] LinkRules => [LinkSyntax.Drop, LinkSyntax.Delay];

    private NodeAdder Adder => new(_app, Parts.Supervisor, Parts.Setup, Parts.Folder, Parts.Faults, Starter);

    private BankProcesses Bank => new(_app, _users, Parts.Supervisor, Starter, Parts.Options.Shape);

    private IReadOnlyList<Palette> CommonPalettes =>
    [
        ClusterPalette(),
        new AppNodePalette(_app, Parts.Supervisor, Parts.Folder, Processes, Starter, Adder, Machines, Parts.Log).Palette,
        .. FaultPalettes(ProbeFootnote, linkSummary: "Delay or drop the packets between nodes, Akka's heartbeats included."),
        new JournalPalette(Parts.Survey, Processes).Palette,
        new LogPalette(Parts.Logs).Palette,
        new AppLivePalette(_users, SetUp, Live).Palette,
        .. ActorSystemPalettes(Live.Messages.Queries.Fields),
        Live.Messages.Palette,
    ];

    public override IReadOnlyList<Palette> Palettes()
    {
        var application = _app.Application;
        var palettes = application.Description is null
            ? CommonPalettes
            : new OperationPalettes(application.Workloads, application.Commands, _users)
                .AddTo(CommonPalettes, application.IsBuiltIn ? BankOperator.CommandsOver(Bank) : []);
        return new AppSpecCommand(Parts.Folder, _users, application, Live.Record).AddTo(palettes);
    }

    public override LessonSession? LessonsOver(IReadOnlyList<Palette> palettes) => _app.Application.IsBuiltIn
        ? new LessonSession(
            new BankLessonSetUp(Bank, _app.Application.Request, isNew: !_isLaunched),
            new ProcessLessonHost(new ConsoleHost(new PaletteSet(palettes), () => Parts.Supervisor.Names, LogFailure)))
        : null;

    public override async Task BeginWatching(CancellationToken stopped)
    {
        await _users.Look(stopped).ConfigureAwait(false);
        _ = _users.KeepLooking(stopped);
    }

    public override async Task<TimeSpan> Launch(LaunchRequest launch, CancellationToken stopped)
    {
        _isLaunched = true;
        await launch.OpenConsole().ConfigureAwait(false);
        _app.WentOutside = launch.Warn; // also if the launch fails
        var took = await StartCluster(launch, meanwhile: null, stopped).ConfigureAwait(false);
        await BeginWatching(stopped).ConfigureAwait(false);
        if (_app.Application.IsBuiltIn)
        {
            await StartLoad(launch.View, stopped).ConfigureAwait(false);
        }
        else
        {
            ShowOverrides(launch.View, _app.Reports);
        }

        ShowWarnings(launch.View, _app.Reports);
        _app.Reports.Noted += launch.Warn;
        return took;
    }

    protected override string WhyNotStarted(NodeInfo node) => _app.WhyNotStarted(node);

    protected override void RequirePossible(FaultPlan plan) => AppFaults.Require(plan, Parts.Survey.Ids, FaultHost);

    protected override void RequirePossible(LinkRule rule)
    {
        AgentPlan.Require(rule);
        base.RequirePossible(rule);
    }

    private AppRunNodes RunNodes() =>
        new(Parts.Supervisor, Parts.Survey, Parts.Nodes, Parts.Faults, Parts.Log, _app, spares: []) { MinSize = 1 };

    /// <summary>Runs the description's set-up before the first load. On old data it may rightly fail, so it is tried only once.</summary>
    private async Task SetUp(CancellationToken stopped)
    {
        if (_hasTriedSetUp || _app.Application.Demands.SetUps.Length == 0)
        {
            return;
        }

        var node = new AppWorkload(_app.Application).Clients[0].Node;
        Parts.Survey.RequireRunning(node.Name);
        _hasTriedSetUp = true;
        using var nodes = RunNodes();
        await new ScenarioPlayer(nodes, _app.Application.Demands).SetUp(node, stopped).ConfigureAwait(false);
    }

    private async Task StartLoad(ILaunchView view, CancellationToken stopped)
    {
        await RegionWait.UntilRegistered(Parts.Nodes, Parts.Survey.Running, progress: _ => { }, warn: _ => { }, stopped)
            .ConfigureAwait(false);

        // A cold journal takes seconds, and requests would be lost before any fault.
        var started = Parts.Supervisor.Nodes.TakeWhile(node => node.Life == NodeLife.Running).Count();
        using var nodes = RunNodes();
        await AppWorkload.WarmUp(_app.Application.WithFirstNodes(started), nodes, stopped).ConfigureAwait(false);
        Live.Loads.Set(_users.Plan, LiveApp.UsualRate);
        view.Line($"Customers send {LiveApp.UsualRate} requests a second: live verdict checks them, and live load akka 0 stops them.");
    }

    private static void ShowOverrides(ILaunchView view, AgentReports reports)
    {
        view.Line("The lab overrides these settings of the application, and no others:");
        foreach (var (what, how) in reports.Overrides)
        {
            view.Line($"  {what}: {how}", Tone.Dim);
        }
    }

    private static void ShowWarnings(ILaunchView view, AgentReports reports)
    {
        foreach (var warning in reports.Warnings.Except(reports.Outside).Concat(reports.FirstError is { } error ? [error.Sentence] : []))
        {
            view.Line($"Warning: {warning}", Tone.Warn);
        }
    }
}
