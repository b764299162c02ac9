using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Exercises;

namespace ActorLab.Exhibits;

/// <summary>Grades a part with <c>lab test</c>, on processes of the student's program.</summary>
internal static class ProcessGrader
{
    private static readonly TimeSpan TimeOnProcesses = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan RecoveryOnProcesses = TimeSpan.FromSeconds(15);

    public static async Task<PartGrade> Grade(Submission submission, Func<ITester> newTester, PartGrade blank, CancellationToken late)
    {
        var request = new TestRequest(submission.Task.Name, new Dictionary<string, string>(), 1, TimeOnProcesses)
        {
            Faults = Part.OnProcesses.Faults,
            Clients = submission.Task.Users.Count,
            Recovery = RecoveryOnProcesses,
        };
        blank = blank with { Again = request.Command()["lab ".Length..] };
        var folder = Directory.CreateTempSubdirectory("actorlab-grade-");
        try
        {
            await using var tester = newTester();
            var record = await tester.Test(request, TestFolder.For(folder.FullName, request.Name, request.Seed), _ => { }, late)
                .ConfigureAwait(false);
            var sentence = record.Verdict switch
            {
                VerdictKind.Holds => $"No violation in {Counted.Of(record.Operations.Succeeded, "operation")} on {record.Nodes} processes.",
                VerdictKind.Undecided when late.IsCancellationRequested => Grader.OutOfTime,
                _ => record.Sentence,
            };
            return blank.As(record.Verdict, sentence) with { Property = record.Failure };
        }
        catch (Exception error) when (error is OperationCanceledException or CommandFailed or BadInput or IOException)
        {
            return blank.As(VerdictKind.Undecided, late.IsCancellationRequested ? Grader.OutOfTime : error.Message);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
