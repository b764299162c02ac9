using ActorLab.Checking;
using ActorLab.Exercises;
using ActorLab.Exhibits;
using ActorLab.Lab;

namespace ActorLab.Tests.Lab;

/// <summary>Runs the grader inside a test.</summary>
internal static class Grading
{
    public static readonly TimeSpan NoHurry = TimeSpan.FromMinutes(10);

    /// <summary>Up to the first part that is broken, and without the one on processes.</summary>
    public static async Task<Grade> UntilBroken(Submission solution, bool shrinks, TurnWatchdog? watch = null)
    {
        Grade? last = null;
        var grader = new Grader(solution, NoHurry, LiveScenarios.NewTester) { Watch = watch ?? new(patience: 600), Shrinks = shrinks };
        await foreach (var grade in grader.Grades())
        {
            last = grade;
            if (grade.Verdict == VerdictKind.Violated || grade.Parts[^2].Verdict != VerdictKind.NotJudged)
            {
                break;
            }
        }

        return last!;
    }
}
