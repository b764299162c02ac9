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
    private JsonObject _holders = [];
    private (CodeKind Kind, Assembly Assembly, string? Task)? _code;
    private EditorRequests? _editor;
    private LessonDesk? _lessons;
    private RunFrames? _frames;
    private Outcomes? _outcomes;

    /// <summary>False in the first download, so that the trimmer leaves out lessons, specs and the compiler.</summary>
    [FeatureSwitchDefinition(WholeFeature)]
    private static bool IsWhole => !AppContext.TryGetSwitch(WholeFeature, out var isWhole) || isWhole;

    private RunFrames Frames => _frames ?? throw new BadInput("No run is open.");

    private Run Run => Frames.Run;

    private SteeredRun Steered => Run as SteeredRun ?? throw new BadInput("Only a run that you steer can do that.");

    public string Ask(string request) => Requests.Answer(request, Answer);

    private object? Answer(JsonNode request) => request.Text("do") switch
    {
        "use" => Use(request),
        "open" => Open(request.Object("saved")),
        "take-over" => TakeOver(),
        "read" => DroppedFile.Read(Convert.FromBase64String(request.Text("file")), AlgorithmsFor).ToFrame(),
        "compare" => Comparison.Of(Run, Run.Tips[request.Count("one") ?? 0], Run.Tips[request.Count("other") ?? 0]),
        "inspect" => Inspect(request.Text("actor")),
        "draw" => new JsonObject { ["text"] = Encoding.UTF8.GetString(DiagramData.Of(new Drawing(Run.Draw()))) },
        "schedule" => new JsonObject { ["text"] = TextOf(Steered.ToSchedule()) },
        "spec" when IsWhole => RunSpec.Answer(Run, AlgorithmsFor(Run.Setup.Name), _holders, request),
        "check" => Check(request),
        "valency" => Colour(Setup.Read(request.Object("setup")), request.List("moves").Texts("A way")),
        "hunt" => Hunt(Setup.Read(request.Object("setup"))),
        "lesson" when IsWhole => Learn(request),
        "read-lesson" when IsWhole => LessonSource.OfReader(request, AlgorithmsFor),
        "compile" or "diagnose" or "analyze" or "complete" or "describe" or "hover" when IsWhole =>
            (_editor ??= new EditorRequests(read)).Answer(request),
        "mask" when IsWhole => SharedRun.Answer(request),
        "mask-texts" when IsWhole => SharedRun.MaskTexts(request),
        "grade" => _code is { Task: { } task } code ? Grading.Grade(task, code.Assembly, request.Count("part") ?? 0) : null,
        "command" => Obey(request),
        "reply" => Replies.At(Run.Now, request.Text("id")),
        var move => Move(move, request),
    };

    private Frame Move(string move, JsonNode request)
    {
        switch (move)
        {
            case "next" when Run is WatchedRun watched:
                watched.TryNext();
                break;
            case "next" or "step":
                Run.Step();
                break;
            case "stay":
                break;
            case "back":
                GoBack();
                break;
            case "go":
                Run.GoTo(request.Count("to") ?? 0);
                break;
            case "branch":
                Run.Choose(request.Count("number") ?? 0);
                break;
            case "take":
                Run.Take(request.Text("move"));
                break;
            case "add":
                var at = Run.Now.Number;
                request.List("moves").Texts("A way").ForEach(Run.Take);
                Run.GoTo(at);
                break;
            default:
                throw new FormatException($"The engine cannot {move}.");
        }

        return FrameFor(request);
    }

    /// <summary>A page that shows no figure saves the time of drawing them with <c>"figures": false</c>.</summary>
    private Frame FrameFor(JsonNode request) => Frames.Now(request.Flag("figures", byDefault: true));

    private Frame Obey(JsonNode request)
    {
        var line = request.Text("line");
        var read = Commands.HelpFor(line, Run.Palettes) ?? (Run as WatchedRun)?.Read(line);
        if (read is null)
        {
            Run.Obey(line, request.Number("time") ?? 0);
        }

        var reply = read is null && Run.Now.Scene.ReplyId is { } id ? Replies.At(Run.Now, id) : Replies.Of(read ?? new Reply(""));
        return FrameFor(request) with { Reply = reply };
    }

    private ActorDetails Inspect(string actor)
    {
        var role = Run.Now.Scene.States.FirstOrDefault(known => $"{known.Address}" == actor)
            ?? throw new BadInput($"There is no actor {SafeText.Shorten(actor, 60)}.");
        return ActorDetails.Of(Run.Subject.Form.Name, Run.Subject.Scenario!, role.Address, role.State);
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

    /// <summary>Says which algorithms are meant from now on: the lab's, or those of a compiled assembly.</summary>
    private JsonObject Use(JsonNode request)
    {
        _valencies.Forget();
        _holders = request.Object("holders");
        _code = request.TextOrNull("assembly") is { } assembly
            ? (Holders.KindOf(request.Text("kind")), Compiled.Parse(assembly).Load(), request.TextOrNull("task"))
            : null;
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
        _ => _holders.TextOrNull(name.Split(':')[0]) is { } holder ? [Holders.Classic(holder, _code?.Assembly)] : [],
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

    private JsonObject Check(JsonNode request)
    {
        var setup = Setup.Read(request.Object("setup"));
        var question = new Question(CheckerSetup.Of(AlgorithmsFor(setup.Name), setup), request.List("moves").Texts("A way"), Report);
        var answer = request.TextOrNull("value") is { } value ? question.WayTo(value)
            : request.Flag("values") ? question.WhichValues()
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

    private object Learn(JsonNode request) =>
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
