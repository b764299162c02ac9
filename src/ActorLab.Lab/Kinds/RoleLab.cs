using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>A lab whose nodes run this program, with scenarios of roles.</summary>
internal sealed class RoleLab(LabParts parts)
    : AkkaLab(parts, live => new RoleFrame(parts.Board, parts.Time, new LiveActors(parts.Board, parts.Survey, parts.Nodes), live))
{
    private const string LinkSummary =
        "Faults for messages between roles on different nodes. Local messages and Akka's own are never affected.";

    public override string StatusCommand => Suggestions.Status(Parts.Options);

    public override IEnumerable<string> SuggestedCommands => Suggestions.For(Parts.Options, Parts.HasResolver);

    public override string? LessonHint => Suggestions.LessonOf(Parts.Options) is not { } lesson ? null
        : LessonSetUp.WhyNot(lesson, hasNodes: true) is null
            ? $"lesson start {AlgorithmIndex.Known.FullName(lesson.Name)} begins the whole lesson."
            : $"lab learn {AlgorithmIndex.Known.FullName(lesson.Name)} has the whole lesson.";

    protected override string ScenarioName(string name) => Aliases.Scenario(name);

    public override IEnumerable<string> ScenarioPalettes => AlgorithmIndex.FormNames;

    protected override FaultHosts FaultHost => FaultHosts.RoleProcesses;

    private Playground.ModelPalette Model { get; } = new(OwnerOf);

    private LessonSetUp LessonSetUp =>
        new(Parts.Options.Shape, Parts.HasResolver, Parts.Folder, Parts.Supervisor, Parts.Board, Parts.Faults, Parts.Time);

    public override IReadOnlyList<Palette> Palettes()
    {
        var scenarios = new ScenarioPalette(Parts.Survey, Parts.Nodes, Parts.Board, Parts.Log);
        var forms = FormCommandsWith(scenarios);
        var paused = new PausedOperations(Parts.Board, Parts.Time);
        var troubles = new RoleTroubles(Parts.Survey, Parts.Board);
        var actors = new LiveActors(Parts.Board, Parts.Survey, Parts.Nodes);
        var skews = new SkewCommands(Processes, Parts.Board);
        var mutants = new BreakCommand(Parts.Survey, Parts.Board, Parts.Faults, Live, scenarios, forms);
        var spec = new RoleSpecCommand(
            Parts.Folder, Live, Parts.Board, Parts.Survey.Ids.Count, () => LabHocon.Load(Parts.Options.Settings, Parts.Options.Hocon));
        return spec.AddTo(
        [
            ClusterPalette(),
            new AkkaNodePalette(Parts.Supervisor, Parts.Folder, Processes, Machines, Parts.Log).Palette,
            .. FaultPalettes(ProbeFootnote, LinkSummary),
            scenarios.Palette,
            .. AlgorithmIndex.Forms.Select(form => troubles.NamedIn(paused.In(forms.PaletteOf(form), form))),
            .. UnlessNameIsTaken(new RoleTimePalette(Parts.Board, Parts.Time, Parts.Limits, paused).Palette),
            new TracePalette(Parts.Supervisor, Parts.Survey, Parts.Nodes, Parts.Folder).Palette,
            .. UnlessNameIsTaken(new RoleMessagePalette(Parts.Survey, Parts.Nodes).Palette),
            new LogPalette(Parts.Logs).Palette,
            new ClocksPalette(Parts.Supervisor, Parts.Survey, Parts.Nodes, skews).Palette,
            new RoleLivePalette(Live, Parts.Survey, Parts.Board, forms, mutants).Palette,
            .. UnlessNameIsTaken(ActorSystemPalettes(ActorFieldsCommand.OfRoles(actors, "n1/server"))),
            .. UnlessNameIsTaken(Model.Palette),
        ]);
    }

    public override LessonSession? LessonsOver(IReadOnlyList<Palette> palettes) => IsTaken(LessonPalette.Name)
        ? null
        : new LessonSession(
            LessonSetUp, new ProcessLessonHost(new ConsoleHost(new PaletteSet(palettes), () => Parts.Supervisor.Names, LogFailure)),
            Model);

    public override async Task<TimeSpan> Launch(LaunchRequest launch, CancellationToken stopped)
    {
        if (Parts.Options.Machines is null)
        {
            // The console builds every algorithm, and the nodes need not wait for that.
            return await StartCluster(launch, meanwhile: launch.OpenConsole, stopped).ConfigureAwait(false);
        }

        await launch.OpenConsole().ConfigureAwait(false);
        await new MachineGathering(Parts.Machines, Parts.Folder, Parts.Setup, Parts.Supervisor, Parts.Options, launch.View)
            .Run(AlgorithmIndex.Known, Parts.Folder.Run.Port, Parts.Log, stopped).ConfigureAwait(false);
        return await StartCluster(launch, meanwhile: null, stopped).ConfigureAwait(false);
    }

    protected override string WhyNotStarted(NodeInfo node) =>
        $"{node.Name} exited during startup ({node.LastEnd}){NodeProcess.ReasonIn(Parts.Supervisor.LastLines(node.Name))}";

    /// <summary>A user's algorithm keeps its name, even if one of the lab's palettes has it too.</summary>
    private static bool IsTaken(string name) => AlgorithmIndex.FindForm(name) is not null;

    private static IEnumerable<Palette> UnlessNameIsTaken(params IEnumerable<Palette> palettes) =>
        palettes.Where(palette => !IsTaken(palette.Name));

    private FormCommands FormCommandsWith(ScenarioPalette scenarios)
    {
        var nodes = new LabNodes(Parts.Survey, Parts.Nodes, Parts.Faults);
        var diagram = new OperationDiagram(Parts.Survey, Parts.Nodes, Parts.Folder);
        var operations = new OperationCommands(Parts.Survey, Parts.Board, Sender, Front, diagram);
        var crashes = new CrashCommands(Parts.Supervisor, Parts.Survey, Parts.Nodes, Starter);
        return new FormCommands(Parts.Survey, Parts.Nodes, Parts.Board, nodes, scenarios, operations, crashes);
    }

    /// <summary>A scenario gets its words and cards from the first algorithm of its set, so that must be its own.</summary>
    private static AlgorithmSet OwnerOf(string scenario)
    {
        var known = AlgorithmIndex.Known;
        var original = known.FamilyName(scenario).Split(':')[0];
        var owner = known.All.FirstOrDefault(algorithm => algorithm.Families.Any(family => family.Name == original));
        return owner is null ? known : new(() => [owner]);
    }
}
