using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

// A lesson with "run: program" runs small Akka.NET programs, which were compiled with the site. Each message between two nodes waits
// for the reader. A command lets the program run for half a second, and ProgramCamera makes a picture of each message that was handled.
// Akka cannot go back, so a position keeps the commands that led to it. After Undo, a new run repeats those.

/// <summary>Where a lesson's program is.</summary>
/// <param name="File">The name of its source.</param>
/// <param name="Text">That source, with any edit.</param>
/// <param name="Lines">The commands since it was opened.</param>
/// <param name="Moment">What they have led to.</param>
public sealed record ProgramPosition(string File, string Text, Seq<string> Lines, ClusterMoment Moment)
{
    /// <summary>After an edit, the commands of the version before. They include those that this version could not take.</summary>
    public Seq<string>? Repeated { get; init; }
}

/// <summary>Runs a lesson on ordinary programs in the page.</summary>
public sealed class ProgramLessonHost(JsonNode source, Action<string> report) : BrowserLessonHost(report), IRunsReadersCode
{
    private const long StartsWithinMicros = 10_000_000;
    private const int MaxLetters = 200;

    private static readonly ClusterSetup Setup = new(Seed: 1, Nodes: 1, Accounts: 1, Rate: 0, Hocon: null);

    private readonly Dictionary<string, string> _files = source.Files("files");

    /// <summary>By the text that each was compiled from.</summary>
    private readonly Dictionary<string, string> _assemblies = source.Files("assemblies");

    private (string Text, ProgramApplication Application)? _loaded;
    private ClusterRun? _run;
    private ProgramPosition? _position;
    private string? _readersText;

    public override PaletteSet Palettes =>
        new([OwnPalette, .. _run?.Commands.Palettes.Palettes.Where(palette => palette.Name != OwnPalette.Name) ?? []]);

    public override Reel Reel { get; } = new();

    private ProgramCamera Camera => field ??= new(Reel, _files);

    public ProgramPosition Position => _position ?? throw new CommandFailed("No program is open: begin with program open.");

    private Palette OwnPalette => field ??= new(ProgramCourse.Name, "Open, change and read the program of a lesson.",
    [
        FaultSyntax.Of("program open Payment", "Starts a program.", Parameter.Text("name", "of its file", MaxLetters))
            .Doing(c => Open(c.Text("name"))),
        FaultSyntax.Of(
            "program edit \"old\" \"new\"", "Replaces a text in the program's original, and repeats the commands since it was opened.",
            Parameter.Text("old", "what to replace", MaxLetters), Parameter.Text("new", "its replacement", MaxLetters))
            .Doing(c => Repeat(ProgramCourse.Edit(_files[Position.File], c.Text("old"), c.Text("new")), c)),
        FaultSyntax.Of("program run", "Repeats those commands with the text in the editor.")
            .Doing(c => Repeat(_readersText ?? Position.Text, c)),
        FaultSyntax.Reading("program state", "Shows the fields and mailboxes of the actors, and the messages that are under way.")
            .Doing(c => ProgramWords.StateOf(Position.Moment.Messages.After!).ForEach(line => c.Line(line))),
    ]);

    public void Offer(string text, string assembly)
    {
        _assemblies[text] = assembly;
        _readersText = text;
    }

    /// <summary>A step that opens a program has no use for the run before it, so its first picture already shows the new one.</summary>
    public override bool Introduce(LessonStep step)
    {
        if (CommandLine.Split(step.Commands[0].Line) is [ProgramCourse.Name, "open", var name])
        {
            Open(name);
        }

        Camera.ShootStill(Position);
        return true;
    }

    public override void Pose(LessonState state) => Camera.ShootAgain(Position);

    public override Action Bookmark(LessonStep step)
    {
        var position = _position;
        return () => _position = position;
    }

    /// <summary>Once the reader has left the solution, its next move may name a message that no longer exists.</summary>
    public override GoalOutlook? Ponder(LessonState state)
    {
        var moves = state.Attempt!.Moves.Select(move => $"{move.Line} ").ToList();
        var solution = state.Step.Solution.Select(command => $"{command.Line} ").ToList();
        var follows = moves.Count < solution.Count
            && moves.Zip(solution).All(pair => pair.First.StartsWith(pair.Second, StringComparison.Ordinal));
        return follows || state.Step.Goal!.Allowed.Contains("program edit") ? null : new GoalOutlook(null);
    }

    protected override void Execute(string line, Action<Output> write)
    {
        if (Commands.WordsOf(line) is [ProgramCourse.Name, var name, ..] && OwnPalette.Commands.Any(known => known.Name == name))
        {
            var palettes = new PaletteSet([OwnPalette]);
            var (palette, command, given) = Commands.Parse(line, palettes, []);
            Commands.Execute(palettes.Find(palette, command).Command, given.WritingTo(write));
            return;
        }

        Play(line).ForEach(sentence => write(new Output.Line([sentence])));
    }

    /// <summary>Only commands move the program's time, so that nothing happens while the reader thinks.</summary>
    protected override void Pass(TimeSpan time)
    {
    }

    private static void Apply(ClusterRun run, string line)
    {
        if (Commands.WordsOf(line) is [ProgramCourse.Name, "wait", var word] && Durations.TryParse(word, out var time))
        {
            run.GoToTime(run.Now.Time + (long)time.TotalMicroseconds);
            return;
        }

        run.Obey(line);
        run.Next();
    }

    private void Open(string name)
    {
        var file = $"{name}.cs";
        var text = _files.GetValueOrDefault(file) ?? throw new BadInput(Suggest.Unknown("program", file, _files.Keys));
        if (_position is not { Lines.IsEmpty: true } || _position.Text != text)
        {
            _position = new ProgramPosition(file, text, [], Start(text).Now);
        }

        Camera.ShootAgain(_position);
    }

    /// <summary>A program is ready when it waits for a line of input.</summary>
    private ClusterRun Start(string text)
    {
        if (_loaded?.Text != text)
        {
            var assembly = _assemblies.GetValueOrDefault(text) ?? throw new BadInput("That version of the program was not compiled.");
            _loaded = (text, new ProgramApplication(Compiled.Parse(assembly)));
        }

        var run = _run = new ClusterRun(Setup, _loaded.Value.Application, Report);
        while (run.Now is { Ending: null, Time: < StartsWithinMicros, Akka.Program.Reading: [] })
        {
            run.Next();
        }

        if (run.Now.Ending is { } ending)
        {
            throw new BadInput(ending);
        }

        run.Obey("message hold --all");
        return run;
    }

    /// <returns>What has happened, in sentences.</returns>
    private List<string> Play(string line)
    {
        var before = Position;
        var run = _run;
        if (run?.Now != before.Moment)
        {
            run = Start(before.Text);
            foreach (var earlier in before.Lines)
            {
                Apply(run, earlier);
            }

            _position = before = before with { Moment = run.Now };
        }

        Apply(run, line);
        _position = before with { Lines = before.Lines.Add(line), Moment = run.Now, Repeated = null };
        return Camera.Film(before.Moment, _position);
    }

    private void Repeat(string text, CommandContext c)
    {
        var before = Position;
        _position = new ProgramPosition(before.File, text, [], Start(text).Now);
        Camera.ShootStill(_position);
        var lines = before.Repeated ?? before.Lines;
        foreach (var line in lines)
        {
            try
            {
                Play(line).ForEach(sentence => c.Line(sentence));
            }
            catch (Exception refusal) when (refusal is BadInput or CommandFailed)
            {
                c.Line($"{line} was left out. {refusal.Message}", Tone.Warn); // The changed program may not send that message.
            }
        }

        _position = _position with { Repeated = lines };
    }
}
