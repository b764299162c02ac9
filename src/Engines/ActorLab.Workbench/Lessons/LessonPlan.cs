using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A lesson as its file describes it.</summary>
/// <param name="Name">What users call it.</param>
/// <param name="Title">A few words.</param>
/// <param name="Intro">What a student has to know before the first step.</param>
/// <param name="Steps">At least one.</param>
public sealed record LessonPlan(string Name, string Title, string Intro, Seq<LessonStep> Steps)
{
    /// <summary>As many as <c>lab up</c> starts, so that a lesson also runs on that lab's page.</summary>
    public const int UsualNodes = 5;

    /// <summary>Its place in the course; null for a lesson outside it.</summary>
    public int? Number { get; init; }

    public int Nodes { get; init; } = UsualNodes;

    /// <summary>The scenario that it begins with, as the words after <c>scenario start</c>; empty for none.</summary>
    public Seq<string> Run { get; init; }

    /// <summary>Where the file has its <see cref="Run"/>.</summary>
    public int RunLine { get; init; }

    /// <summary>The parts that Akka's stage shows at first; empty for all. Others appear once a step has highlighted them.</summary>
    public Seq<string> Stage { get; init; }

    /// <summary>Terms of the stage, each with the plain name that the lesson's pictures show in its place.</summary>
    public Seq<(string Term, string Name)> Names { get; init; }

    public IEnumerable<LessonCommand> Commands => Steps.SelectMany(step => step.Commands);

    /// <summary>With those of its buttons.</summary>
    public IEnumerable<LessonCommand> AllCommands => Commands.Concat(
        Steps.SelectMany(step => step.Goal?.Buttons ?? []).Select(button => new LessonCommand(button.Line, button.LineNumber)));

    /// <summary>A file without levels is one level.</summary>
    public Seq<LessonLevel> Levels
    {
        get
        {
            var firsts = Enumerable.Range(1, Steps.Count).Where(number => number == 1 || Steps[number - 1].Level is not null).ToList();
            var lasts = firsts.Skip(1).Select(first => first - 1).Append(Steps.Count);
            return [.. firsts.Zip(lasts, (first, last) => new LessonLevel(Steps[first - 1].Level ?? Title, first, last))];
        }
    }

    public bool HasLevels => Steps[0].Level is not null;

    public bool NeedsNodes => !Run.IsEmpty || Commands.Any(command => !command.IsForLab && !command.IsForModel);

    /// <summary>Whether a step, or one after it, may need what an earlier one has done. Both are given by their numbers from 1.</summary>
    public bool BuildsOn(int number, int earlier)
    {
        var step = Steps[earlier - 1];
        if (step.Commands.Any(command => command.See.Any(pattern => LinePattern.NamesIn(pattern).Any())))
        {
            return true;
        }

        var isReplaced = Steps.Take(number).Skip(earlier)
            .Any(later => later.Commands[0].OpensRun && later.Commands[0].IsForModel == step.IsForModel);
        return !isReplaced && !step.Commands.All(command => command.IsForLab);
    }
}

/// <summary>Some steps of a lesson, by their numbers from 1, that take about three minutes.</summary>
public sealed record LessonLevel(string Title, int First, int Last);

/// <summary>One step of a lesson: a prediction or a goal, the commands that test it, and the explanation.</summary>
public sealed record LessonStep(string Title, Seq<LessonCommand> Commands, string Why)
{
    /// <summary>The title of the level that it begins; null if it continues one.</summary>
    public string? Level { get; init; }

    /// <summary>What is read before the question; may be empty.</summary>
    public string Say { get; init; } = "";

    /// <summary>A file to show beside the stage for the rest of the level, and perhaps the words of a line to mark.</summary>
    public string? Code { get; init; }

    /// <summary>The parts of the stage that are left out from here on, until the level ends or another step names others.</summary>
    public Seq<string> Hidden { get; init; }

    public Prediction? Prediction { get; init; }

    public LessonGoal? Goal { get; init; }

    /// <summary>Of a step with a goal: the commands that reach it.</summary>
    public IEnumerable<LessonCommand> Solution => Commands.Skip(Goal?.SetUpCount ?? 0).SkipLast(Goal?.CheckCount ?? 0);

    public IEnumerable<LessonCommand> Checks => Commands.TakeLast(Goal?.CheckCount ?? 0);

    /// <summary>Whether all its commands step through the checker.</summary>
    public bool IsForModel => Commands.All(command => command.IsForModel);

    /// <summary>The parts of the stage that are highlighted until the commands have run.</summary>
    public Seq<string> LookBefore { get; init; }

    /// <summary>Those that are highlighted with the explanation; if there are none, the earlier ones stay.</summary>
    public Seq<string> LookAfter { get; init; }

    /// <summary>Whether the reader gives this command of the solution. One that repeats only waits, unless a button offers it.</summary>
    public bool IsMove(LessonCommand command) => !command.Repeats || Goal!.Buttons.Any(button => button.Line == command.Line);
}

/// <param name="Question">About what the step will show.</param>
/// <param name="Choices">Students call them a, b and so on.</param>
/// <param name="Right">The index of the one that comes true.</param>
public sealed record Prediction(string Question, Seq<string> Choices, int Right)
{
    /// <summary>Why a wrong choice is wrong, by its index. A lesson may leave these out.</summary>
    public Map<int, string> Reasons { get; init; }

    public static string Letter(int choice) => $"{(char)('a' + choice)}";
}

/// <summary>A command of a step, and what its output must show. Without any such condition it must succeed.</summary>
/// <param name="Line">For the console, or for the program if it begins with <c>lab</c>. It may contain <c>{names}</c>.</param>
/// <param name="LineNumber">Its line in the file.</param>
public sealed record LessonCommand(string Line, int LineNumber)
{
    /// <summary>Its commands need no nodes.</summary>
    public const string ModelPalette = "model";

    /// <summary>Whether it is run again and again until its conditions hold.</summary>
    public bool Repeats { get; init; }

    /// <summary>Each must match a line of the output.</summary>
    public Seq<string> See { get; init; }

    /// <summary>None may match a line of the output.</summary>
    public Seq<string> Not { get; init; }

    /// <summary>If there are any, only the lines that match one of these or of <see cref="See"/> are shown.</summary>
    public Seq<string> Show { get; init; }

    public TimeSpan? Within { get; init; }

    public bool IsForLab => LabSubcommands.IsLabCommand(Line);

    public bool IsForModel => Line.Split((char[]?)null, 2)[0] == ModelPalette;

    /// <summary>Whether it begins a run that owes nothing to the commands before it, as <c>model open</c> does.</summary>
    public bool OpensRun => Line.Split(' ') is [ModelPalette or "program", "open", ..];

    public TimeSpan Limit => Within ?? (IsForLab || IsForModel ? TimeSpan.FromMinutes(5) : TimeSpan.FromMinutes(1));
}
