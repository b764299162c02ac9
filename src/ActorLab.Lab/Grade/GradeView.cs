using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Exercises;
using ActorLab.Exhibits;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>What <c>lab grade</c> shows in the terminal.</summary>
internal sealed class GradeView(OutputWriter output)
{
    private const int MaxSentence = 600;

    public void ShowTasks() => output.Table(
        ["task", "what to build", "parts and points"],
        Submission.Tasks.Select(task => new Cell[]
        {
            Cell.Strong(task.Name), task.Summary, string.Join(", ", task.Parts.Select(part => $"{part.Name} {part.Points}")),
        }));

    /// <summary>Parts often fail for one reason, so only the shortest story is told.</summary>
    public void Show(Grade grade)
    {
        output.Table(
            ["part", "host", "verdict", Column.Right("points"), "what happens"],
            grade.Parts.Select(part => new Cell[]
            {
                Cell.Strong(part.Name), part.Host,
                part.Verdict == VerdictKind.NotJudged ? Cell.Dim("not run") : TestWords.WordOf(part.Verdict),
                $"{part.Points}/{part.MaxPoints}", part.Summary,
            }));
        foreach (var part in grade.Parts.Where(part => part.Verdict != VerdictKind.NotJudged))
        {
            var tone = part.Verdict switch { VerdictKind.Holds => Tone.Dim, VerdictKind.Violated => Tone.Bad, _ => Tone.Warn };
            output.Line($"{part.Name}: {SafeText.Shorten(part.Sentence, MaxSentence)}", tone);
        }

        if (grade.Parts.Where(part => part.Story.Count > 0).MinBy(part => part.Steps) is { Steps: { } steps } shortest)
        {
            output.Line($"The shortest trace is that of {shortest.Name}, in {Counted.Of(steps, "step")}:", Tone.Strong);
            foreach (var line in shortest.Story)
            {
                output.Line(line, line.TrimStart().StartsWith(StoryWords.Mark, StringComparison.Ordinal) ? Tone.Warn : Tone.Plain);
            }

            output.Line(SafeText.Shorten(shortest.Sentence, MaxSentence), Tone.Bad);
            output.Line($"To keep it as a file for replay and diagrams: dotnet run -- {shortest.Again}");
        }

        foreach (var caveat in grade.Parts.Select(part => part.Caveat).OfType<string>().Distinct())
        {
            output.Line(caveat, Tone.Warn);
        }

        output.Line(
            $"{grade.Task}: {grade.Points} of {grade.MaxPoints} points, in {grade.Seconds:0.0} s",
            grade.Verdict == VerdictKind.Holds ? Tone.Good : Tone.Strong);
    }
}
