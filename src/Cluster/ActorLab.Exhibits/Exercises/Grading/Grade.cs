using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Exercises;
using ActorLab.Workbench;

namespace ActorLab.Exhibits;

/// <summary>What <c>lab grade</c> found: what <c>--json</c> prints.</summary>
public sealed record Grade(string Task, IReadOnlyList<PartGrade> Parts)
{
    public int Points => Parts.Sum(part => part.Points);

    public int MaxPoints => Parts.Sum(part => part.MaxPoints);

    /// <summary>A part that was not run counts as undecided.</summary>
    public VerdictKind Verdict =>
        Parts.Select(part => part.Verdict == VerdictKind.NotJudged ? VerdictKind.Undecided : part.Verdict).Worst();

    public double Seconds => Math.Round(Parts.Sum(part => part.Seconds), 3);

    public int Exit => Verdict.ToExitCode();

    /// <summary>Before any part has run.</summary>
    public static Grade Blank(ExerciseTask task) => new(task.Name, [.. task.Parts.Select(part => new PartGrade(
        part.Name, part switch { Part.Checked => "check", Part.Simulated => "simulate", _ => "test" }, part.Summary, part.Points))]);

    public Grade With(PartGrade graded) => this with { Parts = [.. Parts.Select(part => part.Name == graded.Name ? graded : part)] };

    public string ToJson() => JsonSerializer.Serialize(this, NodeJson.RequestOptions);
}

/// <param name="Name">Of the part.</param>
/// <param name="Host">The command that runs such a part: <c>check</c>, <c>simulate</c> or <c>test</c>.</param>
/// <param name="Summary">What happens in it.</param>
/// <param name="MaxPoints">What it earns if it holds.</param>
public sealed record PartGrade(string Name, string Host, string Summary, int MaxPoints)
{
    public VerdictKind Verdict { get; init; } = VerdictKind.NotJudged;

    public int Points => Verdict == VerdictKind.Holds ? MaxPoints : 0;

    /// <summary>What is wrong, or how much was judged.</summary>
    public string Sentence { get; init; } = "It was not run, because an earlier part did not hold.";

    /// <summary>Which of its scenarios were left out, and why; null if none was.</summary>
    public string? Caveat { get; init; }

    /// <summary>The property that is violated; null if none is.</summary>
    public string? Property { get; init; }

    /// <summary>The length of the run that shows the failure; null without one.</summary>
    public int? Steps { get; init; }

    /// <summary>That run, as lines.</summary>
    public IReadOnlyList<string> Story { get; init; } = [];

    /// <summary>The arguments with which the student's program runs the part again.</summary>
    public string? Again { get; init; }

    public double Seconds { get; init; }

    public PartGrade As(VerdictKind verdict, string sentence) => this with { Verdict = verdict, Sentence = sentence };
}
