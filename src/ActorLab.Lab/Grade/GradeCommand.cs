using System.CommandLine;
using System.Reflection;
using System.Xml.Linq;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Exercises;
using ActorLab.Exhibits;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab grade</c>.</summary>
internal static class GradeCommand
{
    private static readonly Argument<string> Solution = new("path")
    {
        Arity = ArgumentArity.ZeroOrOne,
        Description = "The exercise's folder, project or dll; this folder if not given",
    };

    private static readonly Option<bool> List = Switches.Flag("--list", "Show the tasks, and what their parts are worth");
    private static readonly Option<string> Time = Switches.Text("--time", "The time limit, not counting the build", "TIME", "1m");
    private static readonly Option<string> JUnit = Switches.Text("--junit", "Also write the parts as JUnit XML", "FILE", "none");
    private static readonly Option<bool> Json = Switches.Flag("--json", "End with one line of JSON");

    public static Command Build(AlgorithmSet algorithms)
    {
        var command = new Command(
            "grade",
            "Check, simulate and run the solution of an exercise, and give points.\n\n"
            + "dotnet new actorlab-exercise --task NAME creates one.\n\n"
            + "Exit code: 0 all points; 1 a part is broken; 2 bad input, such as a project that does not build; "
            + "3 undecided: the time was up, or it was interrupted.");
        command.Arguments.Add(Solution);
        command.AddAll([List, Time, JUnit, Json]);
        command.SetAction(parsed => Run(algorithms, parsed));
        return command;
    }

    public static XDocument JUnitOf(Grade grade) => JUnitFile.Of($"lab grade {grade.Task}", [.. grade.Parts.Select(part => new JUnitCase(
        grade.Task, $"{part.Name} ({part.MaxPoints} points)", part.Seconds, part.Verdict,
        part.Verdict == VerdictKind.Violated ? part.Property ?? "broken" : null, part.Sentence, part.Story))]);

    private static async Task<int> Run(AlgorithmSet algorithms, ParseResult parsed)
    {
        var io = PbmIo.OfProcess();
        var renderer = Renderers.For(io, json: false);
        var view = new GradeView(new OutputWriter(renderer.Show));
        if (parsed.GetRequiredValue(List))
        {
            view.ShowTasks();
            return ExitCode.Success;
        }

        var limit = parsed.Time(Time);
        var junit = parsed.Given(JUnit);
        if (junit is not null)
        {
            WholeFile.Try(junit, JUnitFile.What);
        }

        using var signals = new StopSignals();
        Grade grade;
        try
        {
            var library = await ProgramOf(algorithms, parsed.GetValue(Solution), Progress, signals.Token).ConfigureAwait(false);
            Progress("grading");
            grade = await GradeWorker.Ask(AppBuild.RunToEnd, library, limit, signals.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            renderer.Show(new Output.Error(signals.Token.IsCancellationRequested ? "Grading was interrupted." : Grader.OutOfTime));
            return ExitCode.Undecided;
        }

        view.Show(grade);
        if (junit is not null)
        {
            WholeFile.Write(junit, JUnitFile.What, JUnitOf(grade).Save);
        }

        if (parsed.GetRequiredValue(Json))
        {
            await io.Out.WriteLineAsync(grade.ToJson()).ConfigureAwait(false);
        }

        await io.Out.FlushAsync().ConfigureAwait(false);
        return grade.Exit;

        void Progress(string text) => renderer.Show(new Output.Progress(text));
    }

    /// <summary>An exercise that is asked to grade grades itself. Any other program builds one first.</summary>
    private static async Task<string> ProgramOf(AlgorithmSet algorithms, string? path, Action<string> progress, CancellationToken stopped)
    {
        if (path is null && algorithms.All is [var only] && Submission.Tasks.Any(task => task.Name == only.Name))
        {
            return Assembly.GetEntryAssembly()!.Location;
        }

        path ??= ".";
        return File.Exists(path) || (Directory.Exists(path) && Directory.EnumerateFiles(path, "*.csproj").Any())
            ? (await AppBuild.Of(Path.GetFullPath(path), progress, stopped).ConfigureAwait(false)).Library
            : throw new BadInput($"There is no exercise in {(path == "." ? "this folder" : SafeText.Shorten(path, 200))}: "
                + "dotnet new actorlab-exercise --task NAME creates one, and lab grade --list shows the tasks.");
    }
}
