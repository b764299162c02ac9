using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Checking;

namespace ActorLab.Playground;

/// <summary>Answers the page's requests. It holds one run, and the algorithms that a reader has compiled.</summary>
/// <param name="read">Gives the bytes of an assembly, by name.</param>
/// <param name="report">Tells the page how far a long answer is.</param>
public sealed class Engine(Func<string, byte[]> read, Action<string> report)
{
    /// <summary>The trimmer's name for <see cref="IsWhole"/>.</summary>
    public const string WholeFeature = "ActorLab.Playground.IsWhole";

    private readonly Valencies _valencies = new();

    /// <summary>By the name or alias of a scenario, the type that holds its algorithm. Only that algorithm is built.</summary>
    private Dictionary<string, string> _holders = [];
    private (CodeKind Kind, Assembly Assembly, string? Task)? _code;
    private EditorRequests? _editor;
    private LessonDesk? _lessons;
    private RunFrames? _frames;
    private Outcomes? _outcomes;

    /// <summary>False in the first download, so that the trimmer leaves out files, lessons, specs and the compiler.</summary>
    [FeatureSwitchDefinition(WholeFeature)]
    private static bool IsWhole => !AppContext.TryGetSwitch(WholeFeature, out var isWhole) || isWhole;

    private RunFrames Frames => _frames ?? throw new BadInput("No run is open.");

    private Run Run => Frames.Run;

    private SteeredRun Steered => Run as SteeredRun ?? throw new BadInput("Only a run that you steer can do that.");

    public string Ask(string request) => Requests.Answer(request, Answer);

    private object? Answer(EngineRequest request) => request switch
    {
        PageRequest.Use use => Use(use),
        PageRequest.Open open => Open(open.Saved),
        PageRequest.TakeOver => TakeOver(),
        PageRequest.Command command => Execute(command),
        FrameRequest move => Move(move),
        PageRequest.Reply reply => Replies.At(Run.Now, reply.Id),
        PageRequest.Compare(var one, var other) => Comparison.Of(Run, Run.Tips[one], Run.Tips[other]),
        PageRequest.Inspect inspect => Run.Inspect(inspect.Actor),
        PageRequest.Draw => new JsonObject { ["text"] = Encoding.UTF8.GetString(DiagramData.Of(new Drawing(Run.Draw()))) },
        PageRequest.Check check => Check(check),
        PageRequest.Valency valency => Colour(Setup.Read(valency.Setup), valency.Moves),
        PageRequest.Hunt hunt => Hunt(Setup.Read(hunt.Setup)),
        _ when IsWhole => AnswerWithWholeEngine(request),
        _ => throw Requests.Unknown(request),
    };

    private object? AnswerWithWholeEngine(EngineRequest request) => request switch
    {
        PageRequest.Read dropped => DroppedFile.Read(Convert.FromBase64String(dropped.File), AlgorithmsFor).ToFrame(),
        PageRequest.Schedule => new JsonObject { ["text"] = TextOf(Steered.ToSchedule()) },
        PageRequest.Grade grade => _code is { Task: { } task } code ? Grading.Grade(task, code.Assembly, grade.Part) : null,
        PageRequest.Spec spec => RunSpec.Answer(Run, AlgorithmsFor(Run.Setup.Name), _holders, spec),
        PageRequest.Lesson lesson => Learn(lesson),
        PageRequest.ReadLesson file => LessonSource.OfReader(file, AlgorithmsFor),
        PageRequest.Mask mask => SharedRun.Answer(mask),
        PageRequest.MaskTexts picture => SharedRun.MaskTexts(picture),
        EditorRequest question => (_editor ??= new EditorRequests(read)).Answer(question),
        _ => throw Requests.Unknown(request),
    };

    private Frame Move(FrameRequest move)
    {
        switch (move)
        {
            case PageRequest.Next when Run is WatchedRun watched:
                watched.TryNext();
                break;
            case PageRequest.Next or PageRequest.Step:
                Run.Step();
                break;
            case PageRequest.Stay:
                break;
            case PageRequest.Back:
                GoBack();
                break;
            case PageRequest.Go go:
                Run.GoTo(go.To);
                break;
            case PageRequest.Branch branch:
                Run.Choose(branch.Number);
                break;
            case PageRequest.Take take:
                Run.Take(take.Move);
                break;
            case PageRequest.Add way:
                var at = Run.Now.Number;
                way.Moves.ForEach(Run.Take);
                Run.GoTo(at);
                break;
            default:
                throw Requests.Unknown(move);
        }

        return Frames.Now(move.Figures);
    }

    private Frame Execute(PageRequest.Command command)
    {
        var read = Commands.HelpFor(command.Line, Run.Palettes) ?? Run.Read(command.Line);
        if (read is null)
        {
            Run.Obey(command.Line, command.Time);
        }

        var reply = read is null && Run.Now.Scene.ReplyId is { } id ? Replies.At(Run.Now, id) : Replies.Of(read ?? new Reply(""));
        return Frames.Now(command.Figures) with { Reply = reply };
    }

    /// <summary>To the last moment that had something to tell.</summary>
    private void GoBack()
    {
        do
        {
            Run.GoTo(Run.Now.Number - 1);
        }
        while (Run.Now is { Number: > 0, Scene.Told.Value.Count: 0 });
    }

    private JsonObject Use(PageRequest.Use request)
    {
        _valencies.Forget();
        _holders = request.Holders;
        _code = request is { Assembly: { } assembly, Kind: { } kind } ? (kind, Compiled.Parse(assembly).Load(), request.Task) : null;
        var own = _code is { Kind: not CodeKind.Classic } ? AlgorithmsFor("").All : [];
        var families = own.SelectMany(algorithm => algorithm.Families.Concat(algorithm.Mutants.Select(mutant => mutant.Family)));
        var models = own.SelectMany(algorithm => algorithm.Models);
        return new JsonObject
        {
            ["scenarios"] = families.ToJson(family => family.Name),
            ["models"] = models.ToJson(model => model.Name),
        };
    }

    private AlgorithmSet AlgorithmsFor(string name) => new(() => _code switch
    {
        { Kind: CodeKind.Own } code => Holders.Own(code.Assembly),
        { Kind: CodeKind.Exercise } code => [Grading.AlgorithmOf(code.Task ?? "", code.Assembly)],
        _ => _holders.TryGetValue(name.Split(':')[0], out var holder) ? [Holders.Classic(holder, _code?.Assembly)] : [],
    });

    private Frame Open(JsonNode json)
    {
        var saved = SavedRun.Read(json);
        var algorithms = AlgorithmsFor(saved.Setup.Name);
        var (run, trouble) = saved.Open(algorithms);
        return Show(algorithms, run, trouble);
    }

    private Frame TakeOver()
    {
        var watched = Run as WatchedRun ?? throw new BadInput("You steer this run already.");
        var algorithms = AlgorithmsFor(watched.Setup.Name);
        var (steered, reached) = Takeover.Of(algorithms, watched);
        return Show(algorithms, steered, reached == watched.Now ? null
            : $"The run was taken over at {SceneFrames.NameOf(watched, reached)}: the checker has no step for what happened next.");
    }

    private Frame Show(AlgorithmSet algorithms, Run run, string? trouble)
    {
        _outcomes?.Forget();
        _outcomes = run.Subject.Scenario is { Illustration.ShowsOutcomes: true } ? new Outcomes(algorithms, run) : null;
        var frames = new RunFrames(run, _outcomes);
        var frame = frames.Now(drawsFigures: true) with { About = Descriptions.Of(algorithms, run), Trouble = trouble };
        _frames = frames;
        return frame;
    }

    private JsonObject Check(PageRequest.Check request)
    {
        var setup = Setup.Read(request.Setup);
        var question = new Question(CheckerSetup.Of(AlgorithmsFor(setup.Name), setup), request.Moves, Report);
        var answer = request.Value is { } value ? question.WayTo(value)
            : request.Values ? question.WhichValues()
            : question.CanItBreak();
        return new JsonObject
        {
            ["holds"] = answer.Holds,
            ["sentence"] = answer.Sentence,
            ["way"] = answer.Way.ToJson(),
            ["values"] = answer.Values.ToJson(),
        };
    }

    private JsonObject Colour(Setup setup, List<string> moves) => _valencies.At(AlgorithmsFor(setup.Name), setup, moves, Report);

    private object Learn(PageRequest.Lesson request) =>
        (_lessons ??= new LessonDesk((_, source) => new SimulatedLessonHost(source, AlgorithmsFor, report))).Answer(request);

    private JsonObject Hunt(Setup setup)
    {
        var (seed, sentence) = SeedHunt.Run(SimulatorSetup.Of(AlgorithmsFor(setup.Name), setup), report);
        return new JsonObject { ["seed"] = seed, ["sentence"] = sentence };
    }

    private void Report(CheckProgress progress) =>
        report($"{Counted.Of(progress.Distinct, "state")} so far, up to {Counted.Of(progress.Depth, "step")} from here");

    private static string TextOf(ScriptFile schedule) =>
        JsonSerializer.Serialize(schedule, new JsonSerializerOptions(JsonSerializerDefaults.Web) { WriteIndented = true });
}
