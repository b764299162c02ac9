using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Exercises;
using ActorLab.Workbench;

namespace ActorLab.Exhibits;

/// <summary>Takes a solution through the parts of its task.</summary>
/// <param name="submission">The task and the roles.</param>
/// <param name="limit">For all parts together. What does not end in time is undecided.</param>
/// <param name="newTester">Makes the tester for the part that runs on processes.</param>
public sealed class Grader(Submission submission, TimeSpan limit, Func<ITester> newTester)
{
    public const string OutOfTime = "The time was up before this part could be decided: give lab grade a longer --time.";

    public TurnWatchdog Watch { get; init; } = new();

    /// <summary>Whether a failed simulation is shrunk to a story. That takes seconds, and changes no verdict.</summary>
    public bool Shrinks { get; init; } = true;

    public static Grader WithoutProcesses(Submission submission) =>
        new(submission, Timeout.InfiniteTimeSpan, () => throw new NotSupportedException("A browser has no processes."));

    /// <summary>The grade before the first part and after each. A caller who has seen enough stops asking.</summary>
    public async IAsyncEnumerable<Grade> Grades()
    {
        using var late = new CancellationTokenSource(limit);
        var grade = Grade.Blank(submission.Task);
        yield return grade;
        foreach (var (index, part) in submission.Task.Parts.Index())
        {
            // Every part requires the first, or a solution that does nothing would earn the points for safety.
            // Processes are started only for a solution that has passed all other parts.
            if (index > 0 && (part is Part.OnProcesses ? grade.Parts.Take(index) : grade.Parts.Take(1))
                .Any(earlier => earlier.Verdict != VerdictKind.Holds))
            {
                yield break;
            }

            var blank = grade.Parts[index];
            var clock = Stopwatch.StartNew();
            var work = late.IsCancellationRequested ? Task.FromResult(blank.As(VerdictKind.Undecided, OutOfTime))
                : part is Part.OnProcesses ? ProcessGrader.Grade(submission, newTester, blank, late.Token)
                : Task.Factory.StartNew(
                    () => InProcess(part, blank, late.Token),
                    CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            var stuck = await Watch.Await(work).ConfigureAwait(false);
            var graded = stuck is null ? await work.ConfigureAwait(false) : blank.As(VerdictKind.Violated, stuck);
            yield return grade = grade.With(graded with { Seconds = Math.Round(clock.Elapsed.TotalSeconds, 3) });
            if (stuck is not null)
            {
                yield break;
            }
        }
    }

    /// <summary>Grades a checked or simulated part on the caller's thread.</summary>
    public PartGrade InProcess(Part part, PartGrade blank, CancellationToken late)
    {
        try
        {
            var watched = submission with { RoleAt = (self, nodes) => Watch.Around(submission.RoleAt(self, nodes)) };
            var algorithms = new AlgorithmSet(() => [watched.ToAlgorithm()]);
            var forThree = new Lazy<string?>(() => ThreeNodeProbe.EvidenceOf(watched, late));
            if (submission.Misfit() is { } misfit)
            {
                return blank.As(VerdictKind.Violated, misfit);
            }

            return AllScenarios(part, scenario => scenario switch
            {
                { Size: not null } when forThree.Value is { } evidence =>
                    ModelCheckGrader.GradeExceptions(algorithms, watched.For(scenario), scenario, blank, late) ?? LeftOut(blank, evidence),
                Part.Simulated simulated => SimulationGrader.Grade(algorithms, watched.For(scenario), simulated, blank, Shrinks, late),
                _ => ModelCheckGrader.Grade(algorithms, watched.For(scenario), scenario, blank, late),
            });
        }
        catch (Exception error)
        {
            // Outside a turn: in a constructor, a property of the state, or a value that has no canonical form.
            var cause = error.GetBaseException();
            return blank.As(VerdictKind.Violated, cause is BadInput or NotSupportedException
                ? cause.Message
                : $"The solution threw {cause.GetType().Name}: {cause.Message}");
        }
    }

    private static PartGrade LeftOut(PartGrade blank, string evidence) =>
        blank.As(VerdictKind.Holds, "Not checked, because this solution is written for exactly three nodes.") with
        {
            Caveat = $"Graded on three nodes only, because the solution {evidence}. Mistakes that need more nodes were not looked for.",
        };

    /// <summary>The first scenario that does not hold decides. If all hold, the sentence says how much each has judged.</summary>
    private static PartGrade AllScenarios(Part part, Func<Part, PartGrade> gradeOf)
    {
        var grade = gradeOf(part);
        if (grade.Verdict != VerdictKind.Holds)
        {
            return grade;
        }

        foreach (var scenario in part.Further)
        {
            var further = gradeOf(scenario);
            if (further.Verdict != VerdictKind.Holds)
            {
                return further;
            }

            grade = grade with
            {
                Sentence = $"{grade.Sentence} Scenario {scenario.Name}: {further.Sentence}",
                Caveat = grade.Caveat ?? further.Caveat,
            };
        }

        return grade;
    }
}
