using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A lesson as its file describes it.</summary>
/// <param name="Name">What users call it.</param>
/// <param name="Title">A few words.</param>
/// <param name="Intro">What a student has to know before the first step.</param>
/// <param name="Steps">At least one.</param>
internal sealed record LessonPlan(string Name, string Title, string Intro, Seq<LessonStep> Steps)
{
    /// <summary>As many as <c>lab up</c> starts, so that a lesson also runs on that lab's page.</summary>
    public const int UsualNodes = 5;

    /// <summary>Its place in the course; null for a lesson outside it.</summary>
    public int? Number { get; init; }

    public int Nodes { get; init; } = UsualNodes;

    /// <summary>The scenario that it begins with, as the words after <c>scenario start</c>; empty for none.</summary>
    public Seq<string> Run { get; init; }

    /// <summary>The parts that Akka's stage shows at first; empty for all. Others appear once a step has highlighted them.</summary>
    public Seq<string> Stage { get; init; }

    public IEnumerable<LessonCommand> Commands => Steps.SelectMany(step => step.Commands);

    public bool NeedsNodes => !Run.IsEmpty || Commands.Any(command => !command.IsForLab && !command.IsForModel);
}

/// <summary>One step of a lesson: a prediction, the commands that test it, and the explanation.</summary>
internal sealed record LessonStep(string Title, Seq<LessonCommand> Commands, string Why)
{
    /// <summary>What is read before the question; may be empty.</summary>
    public string Say { get; init; } = "";

    public Prediction? Prediction { get; init; }

    /// <summary>What the reader may try on the stage before the step shows it.</summary>
    public string? Challenge { get; init; }

    /// <summary>The parts of the stage that are highlighted until the commands have run.</summary>
    public Seq<string> LookBefore { get; init; }

    /// <summary>Those that are highlighted with the explanation; if there are none, the earlier ones stay.</summary>
    public Seq<string> LookAfter { get; init; }
}

/// <param name="Question">About what the step will show.</param>
/// <param name="Choices">Students call them a, b and so on.</param>
/// <param name="Right">The index of the one that comes true.</param>
internal sealed record Prediction(string Question, Seq<string> Choices, int Right)
{
    /// <summary>Why a wrong choice is wrong, by its index. A lesson may leave these out.</summary>
    public Map<int, string> Reasons { get; init; }

    public static string Letter(int choice) => $"{(char)('a' + choice)}";
}

/// <summary>A command of a step, and what its output must show. Without any such condition it must succeed.</summary>
/// <param name="Line">For the console, or for the program if it begins with <c>lab</c>. It may contain <c>{names}</c>.</param>
/// <param name="LineNumber">Its line in the file.</param>
internal sealed record LessonCommand(string Line, int LineNumber)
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

    public TimeSpan Limit => Within ?? (IsForLab || IsForModel ? TimeSpan.FromMinutes(5) : TimeSpan.FromMinutes(1));
}
