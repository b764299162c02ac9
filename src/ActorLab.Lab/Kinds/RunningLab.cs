using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>
/// A lab as its user sees it. Each kind of node has a subclass, which hands the lab's parts to the palettes that suit it, and says what
/// else differs. No palette gets this object.
/// </summary>
internal abstract class RunningLab : IAsyncDisposable
{
    protected RunningLab(LabParts parts, Func<LiveLab, FrameSource> frames)
    {
        Parts = parts;
        Live = new LiveLab(parts, frames);
        Sender = new OperationSender(parts.Supervisor, parts.Survey, parts.Nodes, parts.Board, parts.Faults, Live.Operations);
        Front = new FrontDoor(parts.Survey, parts.Nodes, parts.Board, Sender);
    }

    public LabParts Parts { get; }

    public LiveLab Live { get; }

    public FrontDoor Front { get; }

    /// <summary>The names of what the nodes run from the start.</summary>
    public virtual IEnumerable<string> Runs => Parts.Options.Run;

    /// <summary>The nodes and what they run, for the line that says that the lab is ready.</summary>
    public virtual string Summary => $"{Parts.Options.Shape}, running {string.Join(", ", Runs.DefaultIfEmpty("nothing"))}";

    /// <summary>The command that shows best how the lab is doing.</summary>
    public abstract string StatusCommand { get; }

    /// <summary>Commands to try first, in order.</summary>
    public abstract IEnumerable<string> SuggestedCommands { get; }

    /// <summary>A sentence that points to the lesson on what runs; null if there is none.</summary>
    public virtual string? LessonHint => null;

    /// <summary>The palettes that are of use only while the scenario of their name runs.</summary>
    public virtual IEnumerable<string> ScenarioPalettes => [];

    /// <summary>Why <c>lab test --against</c> refuses this lab; null if it does not.</summary>
    public virtual string? WhyNotTestable => null;

    protected OperationSender Sender { get; }

    protected abstract FaultHosts FaultHost { get; }

    /// <summary>The kinds of rules that the links of these nodes can have.</summary>
    protected virtual LinkSyntax[] LinkRules => LinkSyntax.All;

    protected ProcessFaults Processes =>
        new(Parts.Supervisor, Parts.Faults) { AwaitedStart = Start, ConfiguredClockBound = Parts.Limits.ClockUncertainty };

    private NetworkFaultCommands Network => new(() => Processes, Admit, NewSeed)
    {
        PartitionSeed = NewSeed,
        PlannedRules = () => Parts.Striker.Rules,
        Editing = Parts.Faults.Editing,
    };

    private FaultPlanCheck PlanCheck => new(Parts.Survey.Ids, "the lab", Parts.Board.Build, KnownScenarios) { Host = FaultHost };

    /// <summary>The only place that asks which kind of node a lab has.</summary>
    public static RunningLab Over(LabParts parts) => parts.Options switch
    {
        { Programs: AppNodes app } => new ApplicationLab(parts, app),
        { Piped: LivePrograms bin } => ProgramLab.Over(parts, bin),
        _ => new RoleLab(parts),
    };

    /// <summary>Builds the palettes, in the order of the help.</summary>
    public abstract IReadOnlyList<Palette> Palettes();

    /// <summary>The session for lessons that use these palettes; null if this lab has no lessons.</summary>
    public virtual LessonSession? LessonsOver(IReadOnlyList<Palette> palettes) => null;

    /// <summary>Opens the console, starts the nodes, and waits until they are ready.</summary>
    /// <exception cref="CommandFailed">The nodes did not start.</exception>
    /// <returns>How long the nodes took.</returns>
    public abstract Task<TimeSpan> Launch(LaunchRequest launch, CancellationToken stopped);

    /// <summary>Starts what judges the running nodes even while no page is open.</summary>
    public virtual Task BeginWatching(CancellationToken stopped) => Task.CompletedTask;

    /// <summary>How long a node's process has run; null if that is not known.</summary>
    public abstract double? UptimeSeconds(NodeInfo node, NodeStatus? status);

    /// <summary>Why a node cannot do its work; null if it can.</summary>
    public abstract string? TroubleOf(NodeInfo node, NodeStatus? status);

    public void LogFailure(Console.Call call, Exception e) => Parts.Log.Error(e, "{Palette} {Command} broke", call.Palette, call.Command);

    /// <summary>Ends the live page and the nodes.</summary>
    public async ValueTask DisposeAsync()
    {
        await Live.DisposeAsync().ConfigureAwait(false);
        await Parts.DisposeAsync().ConfigureAwait(false);
        RecordingStories.Keep(AlgorithmIndex.Recorded, Parts.Folder.Root, Parts.Log);
    }

    /// <inheritdoc cref="AwaitedStart"/>
    protected abstract Task<string> Start(Action<string> progress, string node, Func<string, Task> start);

    /// <exception cref="BadInput">The plan cannot strike these nodes.</exception>
    protected virtual void RequirePossible(FaultPlan plan) => PlanCheck.Require(plan);

    /// <summary>The name that nodes have for a scenario that the user has typed.</summary>
    protected virtual string ScenarioName(string name) => name;

    /// <exception cref="BadInput">The rule cannot strike these nodes.</exception>
    protected virtual void RequirePossible(LinkRule rule) => PlanCheck.Require(rule, sentence => new BadInput(sentence));

    /// <summary>The scenarios that run or could be started.</summary>
    protected IReadOnlyList<Scenario> KnownScenarios() =>
    [
        .. Parts.Board.Current.Scenarios.Select(plan => plan.Name).Union(AlgorithmIndex.FormNames)
            .Select(Parts.Board.BuildOrNull).OfType<Scenario>(),
    ];

    /// <summary>The palettes <c>partition</c>, <c>link</c> and <c>fault</c>.</summary>
    protected IEnumerable<Palette> FaultPalettes(string partitionFootnote, string linkSummary, bool showsDamagedFrames = true) =>
    [
        new PartitionPalette(Parts.Survey, Parts.Nodes, Parts.Faults, Network) { Footnote = partitionFootnote }.Palette,
        new LinkPalette(Parts.Survey, Parts.Nodes, Parts.Faults, Network)
        {
            Summary = linkSummary,
            Rules = LinkRules,
            ShowsDamagedFrames = showsDamagedFrames,
        }.Palette,
        new FaultPalette(Parts.Survey, Parts.Faults, Parts.Player, Parts.Striker, Parts.Options.Shape, RequirePossible).Palette,
    ];

    private static long NewSeed() => Random.Shared.Next(1, 1_000_000);

    private LinkRule Admit(LinkRule rule)
    {
        var named = rule with { Scenario = rule.Scenario is { } name ? ScenarioName(name) : null };
        RequirePossible(named);
        return named with { Id = Parts.Faults.NextRule(Parts.Faults.Current) };
    }
}
