using System.Reflection;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Exercises;
using ActorLab.Exhibits;

namespace ActorLab.Playground;

/// <summary>The exercises of <c>lab grade</c>, without the part that needs real processes.</summary>
public static class Grading
{
    public static IEnumerable<(string Name, string Summary)> Tasks => Submission.Tasks.Select(task => (task.Name, task.Summary));

    /// <summary>The task's scenarios, with the solution's roles.</summary>
    public static Algorithm AlgorithmOf(string task, Assembly solution) => SubmissionOf(task, solution).ToAlgorithm();

    /// <summary>Grades one part.</summary>
    /// <returns>Null if there is no such part, or it runs on processes.</returns>
    public static JsonObject? Grade(string task, Assembly solution, int index)
    {
        var submission = SubmissionOf(task, solution);
        if (submission.Task.Parts.ElementAtOrDefault(index) is not ({ } part and not Part.OnProcesses))
        {
            return null;
        }

        var grader = Grader.WithoutProcesses(submission);
        var graded = grader.InProcess(part, Exhibits.Grade.Blank(submission.Task).Parts[index], CancellationToken.None);
        return new JsonObject
        {
            ["name"] = graded.Name,
            ["summary"] = graded.Summary,
            ["holds"] = graded.Verdict switch { VerdictKind.Holds => true, VerdictKind.Violated => false, _ => null },
            ["sentence"] = graded.Sentence,
            ["story"] = graded.Story.ToJson(),
        };
    }

    private static Submission SubmissionOf(string task, Assembly solution) => new(
        Submission.Tasks.FirstOrDefault(known => known.Name == task)
            ?? throw new BadInput(Suggest.Unknown("task", task, Submission.Tasks.Select(known => known.Name))),
        Holders.Solution(solution));
}
