using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>What the page asks an engine. <see cref="Requests"/> reads it, and a test generates its JavaScript type.</summary>
public abstract record EngineRequest;

/// <summary>A request that is answered with a frame.</summary>
public abstract record FrameRequest : EngineRequest
{
    /// <summary>A page that shows no figure saves the time of drawing them.</summary>
    public bool Figures { get; init; } = true;

    /// <summary>Null if the page does not show a program's actors.</summary>
    public ActorsLook? Actors { get; init; }
}

/// <summary>A request of the editor. Each carries all files, by path.</summary>
public abstract record EditorRequest : EngineRequest
{
    public CodeKind Kind { get; init; }

    public Dictionary<string, string> Files { get; init; } = [];

    /// <summary>The lab's own versions of the files.</summary>
    public Dictionary<string, string> Originals { get; init; } = [];
}

/// <summary>A question about one file, or about one place in it. Lines and columns count from 1.</summary>
public abstract record FileQuestion : EditorRequest
{
    public string File { get; init; } = "";

    public int Line { get; init; } = 1;

    public int Column { get; init; } = 1;
}

public enum LessonCommandName
{
    Start,
    Run,
    Advance,
    Move,
    Undo,
    Ponder,
    Shot,
    Palettes,
}

/// <summary>What the reader has written for a goal, and its compiled form.</summary>
public sealed record LessonCode(string Text, string Assembly);

/// <summary>The requests of the algorithms' engine. Akka's engine shares most of them.</summary>
public static class PageRequest
{
    /// <summary>Says whose code is meant from now on: the lab's, or that of a compiled assembly.</summary>
    /// <param name="Holders">By the name or alias of a scenario, the type that holds its algorithm.</param>
    /// <param name="Assembly">See <see cref="Compiled"/>.</param>
    /// <param name="Kind">What the assembly was compiled from.</param>
    /// <param name="Task">The exercise that it solves.</param>
    public sealed record Use(Dictionary<string, string> Holders, string? Assembly = null, CodeKind? Kind = null, string? Task = null)
        : EngineRequest;

    public sealed record Open(JsonObject Saved, bool RecordsMessages = true) : FrameRequest;

    /// <summary>Goes on from the moment that is shown, with the reader as the network.</summary>
    public sealed record TakeOver : FrameRequest;

    /// <summary>A line of the console, and the time that the page showed when it was given.</summary>
    public sealed record Command(string Line, long Time = 0) : FrameRequest;

    /// <summary>Plays on. A page in a hurry asks for several moments at once.</summary>
    public sealed record Next(int Count = 1) : FrameRequest;

    public sealed record Step : FrameRequest;

    public sealed record Back : FrameRequest;

    /// <summary>Asks for the frame of the same moment.</summary>
    public sealed record Stay : FrameRequest;

    /// <summary>Goes to a moment by its number or, in a run of Akka, by its time.</summary>
    public sealed record Go(int To = 0, long? Time = null) : FrameRequest;

    public sealed record Branch(int Number = 0) : FrameRequest;

    /// <summary>Takes one of the moves that a frame has offered.</summary>
    public sealed record Take(string Move) : FrameRequest;

    /// <summary>Adds a way that the checker has found, and stays at its start.</summary>
    public sealed record Add(List<string> Moves) : FrameRequest;

    /// <summary>Asks what a command that had to wait has printed.</summary>
    public sealed record Reply(string Id) : EngineRequest;

    /// <summary>Reads a dropped file, which is given in Base64.</summary>
    public sealed record Read(string File) : EngineRequest;

    /// <summary>Compares two branches, by their numbers.</summary>
    public sealed record Compare(int One = 0, int Other = 0) : EngineRequest;

    public sealed record Inspect(string Actor) : EngineRequest;

    /// <summary>Asks for the data of the run's space-time diagram.</summary>
    public sealed record Draw : EngineRequest;

    /// <summary>Asks for the steps as a file that real processes play.</summary>
    public sealed record Schedule : EngineRequest;

    /// <summary>Saves the way to the moment that is shown as a spec.</summary>
    /// <param name="Files">The reader's code, if that is what runs.</param>
    /// <param name="Originals">The lab's versions of those files.</param>
    /// <param name="Changed">The paths of those that the reader has changed.</param>
    /// <param name="Kind">Null if the lab's own algorithm runs.</param>
    /// <param name="Xunit">Its major version.</param>
    public sealed record Spec(
        Dictionary<string, string> Files, Dictionary<string, string> Originals, List<string> Changed, CodeKind? Kind = null,
        string? Xunit = null) : EngineRequest;

    /// <summary>Asks the checker whether the run can break after some moves, which values it can decide, or for the way to one.</summary>
    public sealed record Check(JsonObject Setup, List<string> Moves, bool Values = false, string? Value = null) : EngineRequest;

    public sealed record Valency(JsonObject Setup, List<string> Moves) : EngineRequest;

    /// <summary>Lets the simulator try one seed after the other.</summary>
    public sealed record Hunt(JsonObject Setup) : EngineRequest;

    public sealed record Grade(int Part = 0) : EngineRequest;

    /// <summary>Browsers keep the commands of an attempt at a lesson, so the names of these fields are a released format.</summary>
    /// <param name="Command">What to do.</param>
    /// <param name="Source">The lesson to start, as the site has it.</param>
    /// <param name="Step">Where to start.</param>
    /// <param name="Letter">The reader's prediction, before a step runs.</param>
    /// <param name="Line">The move.</param>
    /// <param name="Number">That of the shot.</param>
    /// <param name="Code">The code that the move runs.</param>
    public sealed record Lesson(
        LessonCommandName Command, JsonObject Source, int Step = 1, string? Letter = null, string Line = "", int Number = 0,
        LessonCode? Code = null) : EngineRequest;

    /// <summary>Reads a reader's own lesson. The forms are what the site knows of each name that may follow <c>run:</c>.</summary>
    public sealed record ReadLesson(string Name, string Text, JsonObject Forms) : EngineRequest;

    /// <summary>Masks a run for a link.</summary>
    /// <param name="Files">Those that were edited.</param>
    /// <param name="Originals">The lab's versions of those.</param>
    /// <param name="Branches">The moves of each.</param>
    /// <param name="Unmasked">The values that the reader has chosen to send as they are.</param>
    /// <param name="Hocon">The text under Settings, if it was edited.</param>
    /// <param name="IsOfProgram">Whether those settings are meant for a reader's program.</param>
    public sealed record Mask(
        Dictionary<string, string> Files, Dictionary<string, string> Originals, List<List<string>> Branches, List<string> Unmasked,
        string? Hocon = null, bool IsOfProgram = false) : EngineRequest;

    /// <summary>Takes values out of the texts of a picture.</summary>
    public sealed record MaskTexts(List<string> Texts, List<string> Values) : EngineRequest;

    public sealed record Compile : EditorRequest;

    public sealed record Diagnose : FileQuestion;

    /// <summary>Runs Akka's analyzers.</summary>
    public sealed record Analyze : FileQuestion;

    public sealed record Complete : FileQuestion;

    /// <summary>Asks for the meaning of one of the completions.</summary>
    public sealed record Describe(string Name) : FileQuestion;

    public sealed record Hover : FileQuestion;
}
