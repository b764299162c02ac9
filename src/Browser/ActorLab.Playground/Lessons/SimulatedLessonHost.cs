using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>Runs a lesson on an algorithm: in the checker, and on simulated nodes in place of real ones.</summary>
public sealed class SimulatedLessonHost : BrowserLessonHost
{
    private readonly ModelPalette _model;
    private readonly LabCommandRuns _lab;
    private readonly Lazy<SimulatedConsole> _console;
    private readonly Func<string, AlgorithmSet> _find;

    /// <param name="source">The lesson's file on the site.</param>
    /// <param name="find">The algorithm that has a scenario or model of some name.</param>
    /// <param name="report">Tells the page how far a step is.</param>
    public SimulatedLessonHost(JsonNode source, Func<string, AlgorithmSet> find, Action<string> report)
        : base(report)
    {
        _find = find;
        _model = new ModelPalette(find);
        _lab = new LabCommandRuns(Reel, name => find(name) is { All.IsEmpty: false } own ? own : find(source.TextOrNull("owner") ?? ""));
        _console = new(() =>
        {
            var setup = Setup.Read(source["setup"] ?? throw new BadInput("This command needs nodes, so name their scenario with run:."));
            return new SimulatedConsole(WatchedRun.Of(find(setup.Name), setup), Reel);
        });
    }

    public override PaletteSet Palettes => _console.IsValueCreated ? _console.Value.Palettes : ModelCommands;

    private PaletteSet ModelCommands => new([_model.Palette]);

    public override Reel Reel => _model.Reel;

    public ModelPalette Model => _model;

    public SimulatedConsole Nodes => _console.Value;

    public override bool Introduce(LessonStep step)
    {
        switch (step.Commands[0])
        {
            case { IsForModel: true }:
                return _model.Introduce(step);
            case { IsForLab: true, Line: var line }:
                return _lab.Introduce(CommandLine.Split(line));
            default:
                _console.Value.Camera.Shoot(note: "");
                return true;
        }
    }

    public override void Pose(LessonState state)
    {
        if (state.Step.IsForModel)
        {
            _model.Pose(state);
        }
        else
        {
            _console.Value.Camera.Shoot(note: "");
        }
    }

    public override Action? Bookmark(LessonStep step) => step.IsForModel ? _model.Bookmark(step) : _console.Value.Bookmark();

    public override void Confine(LessonState? state) => _model.Confine(state);

    public override GoalOutlook? Ponder(LessonState state) => _model.Ponder(state);

    protected override PaletteSet PalettesFor(LessonCommand command) =>
        command.IsForModel ? ModelCommands : _console.Value.PalettesFor(command.Line);

    protected override void Require(LessonCommand command, Set<NodeId> nodes)
    {
        var (_, name, given) = Commands.Parse(command.Line, PalettesFor(command), nodes);
        if (command.IsForModel && name == ModelSyntax.Open.Name)
        {
            var algorithms = _find(given.Text("name"));
            CheckerSetup.Of(algorithms, ModelSyntax.SetupOf(algorithms, given));
        }
    }

    protected override void Execute(string line, Action<Output> write)
    {
        switch (new LessonCommand(line, 0))
        {
            case { IsForModel: true }:
                var (palette, name, given) = Commands.Parse(line, ModelCommands, []);
                Commands.Execute(ModelCommands.Find(palette, name).Command, given.WritingTo(write));
                break;
            case { IsForLab: true }:
                foreach (var output in _lab.Run(CommandLine.Split(line), Report))
                {
                    write(output);
                }

                break;
            default:
                _console.Value.Run(line, write);
                break;
        }
    }

    protected override void Pass(TimeSpan time)
    {
        if (_console.IsValueCreated)
        {
            _console.Value.Wait(time);
        }
    }
}
