using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits;

/// <summary>Runs a .NET program to its end, with a folder for its temporary files, and returns what it printed.</summary>
public delegate Task<(int Exit, string[] Lines)> RunProgram(string library, string[] arguments, string folder, CancellationToken stopped);

/// <summary>
/// Grading takes place in a process of the student's program, which keeps the grade so far in a file. So there is a grade even if the
/// solution ends that process, as endless recursion does.
/// </summary>
public static class GradeWorker
{
    public const string Name = "grade-worker";

    /// <summary>The part of the time limit that is kept for ending the nodes.</summary>
    private static readonly TimeSpan Reserve = TimeSpan.FromSeconds(5);

    /// <summary>Runs in the student's program, and writes the grade after each part.</summary>
    public static async Task<int> Run(Grader grader, string file)
    {
        System.Console.SetOut(TextWriter.Null); // The checker would repeat what a role prints a million times.
        await foreach (var grade in grader.Grades().ConfigureAwait(false))
        {
            WholeFile.Write(file, "The grade", stream => JsonSerializer.Serialize(stream, grade, NodeJson.RequestOptions));
        }

        await File.WriteAllTextAsync(DoneMark(file), "").ConfigureAwait(false);
        return ExitCode.Success;
    }

    /// <summary>Runs in <c>lab grade</c>: starts the student's program, and reads its grade.</summary>
    /// <exception cref="BadInput">The program is not an exercise.</exception>
    public static async Task<Grade> Ask(RunProgram run, string library, TimeSpan limit, CancellationToken stopped)
    {
        var folder = Directory.CreateTempSubdirectory("actorlab-grade-");
        var file = Path.Combine(folder.FullName, "grade.json");
        using var late = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        var time = limit > 2 * Reserve ? limit - Reserve : limit / 2;
        try
        {
            late.CancelAfter(limit);
            string[] arguments = [Name, file, $"{(long)Math.Max(1, time.TotalMilliseconds)}ms"];
            var (exit, lines) = await run(library, arguments, folder.FullName, late.Token).ConfigureAwait(false);
            stopped.ThrowIfCancellationRequested(); // Ctrl-C reaches the worker too, which is not the solution's fault.
            var grade = Read(file) ?? throw new BadInput(
                $"{Path.GetFileName(library)} is not an exercise, such as dotnet new actorlab-exercise creates."
                + (lines is [var first, ..] && !first.Contains(Name, StringComparison.Ordinal)
                    ? $" It says: {SafeText.Shorten(first, 300)}"
                    : ""));
            return File.Exists(DoneMark(file)) ? grade : CutShort(grade, VerdictKind.Violated, WhyEnded(exit, lines));
        }
        catch (OperationCanceledException)
        {
            var why = stopped.IsCancellationRequested ? "Grading was interrupted." : Grader.OutOfTime;
            return CutShort(Read(file) ?? throw new OperationCanceledException(why), VerdictKind.Undecided, why);
        }
        finally
        {
            try
            {
                folder.Delete(recursive: true);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // A node that was just killed may still hold a file. That is no reason to withhold the grade.
            }
        }
    }

    internal static string WhyEnded(int exit, IReadOnlyList<string> lines) =>
        lines.Any(line => line.StartsWith("Stack overflow", StringComparison.Ordinal))
            ? $"The stack overflowed in {MethodIn(lines) ?? "the solution"}: look for a method that calls itself without end."
            : $"The solution ended its own process, with exit code {exit}.";

    private static string? MethodIn(IEnumerable<string> trace) => trace.Select(line => line.Trim())
        .Where(line => line.StartsWith("at ", StringComparison.Ordinal)).Select(line => line[3..].Split('(')[0])
        .FirstOrDefault(method => !method.StartsWith("System.", StringComparison.Ordinal)
            && !method.StartsWith("ActorLab.", StringComparison.Ordinal));

    private static Grade CutShort(Grade grade, VerdictKind verdict, string sentence) =>
        grade.Parts.FirstOrDefault(part => part.Verdict == VerdictKind.NotJudged) is { } open
            ? grade.With(open.As(verdict, sentence))
            : grade;

    private static string DoneMark(string file) => $"{file}.done";

    private static Grade? Read(string file) =>
        File.Exists(file) ? JsonSerializer.Deserialize<Grade>(File.ReadAllText(file), NodeJson.RequestOptions) : null;
}
