using System.CommandLine;
using System.CommandLine.Invocation;
using System.Text;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Exhibits.Experiment;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Exhibits;

/// <summary>Runs a lesson's <c>lab</c> commands in this process, for the playground.</summary>
public static class InProcessLab
{
    /// <returns>Its lines with its exit code, and the file of the violation that it has found, if any.</returns>
    /// <exception cref="BadInput">The command refuses its arguments.</exception>
    public static (IReadOnlyList<Output> Outputs, byte[]? File) Run(
        AlgorithmSet algorithms, IReadOnlyList<string> words, Action<string> report)
    {
        if (OperatingSystem.IsBrowser())
        {
            System.Console.SetError(new ProgressWriter(report));
        }

        using var lines = new StringWriter();
        using var errors = new StringWriter();
        var folder = Directory.CreateTempSubdirectory("actorlab-lesson-");
        var file = Path.Combine(folder.FullName, "run.json");
        try
        {
            var command = CommandOf(words[1], algorithms, new PbmIo(TextReader.Null, lines, errors));
            string[][] limits = [["--threads", "1"], ["--memory", "1g"], ["--out", file]];
            var taken = limits.Where(limit => command.Options.Any(option => option.Name == limit[0])).SelectMany(limit => limit);
            var exitCode = Invoke(command.Parse([.. words.Skip(2), .. taken]));
            var outputs = LabSubcommands.OutputsOf(LinesOf(lines), LinesOf(errors), exitCode);
            return (outputs, File.Exists(file) ? File.ReadAllBytes(file) : null);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static Command CommandOf(string name, AlgorithmSet algorithms, PbmIo io) => name switch
    {
        "check" => CheckCommand.Build(algorithms, io),
        "simulate" => SimulateCommand.Build(algorithms, new([], (_, _) => null), io),
        "mutants" => MutantsCommand.Build(algorithms, new([], (_, _) => null), io),
        _ => ExperimentCommand.Build(algorithms, (_, _, _) => throw new CommandFailed("This needs real processes."), () => io),
    };

    private static int Invoke(ParseResult parsed) => parsed switch
    {
        { Errors: [var first, ..] } => throw new BadInput(first.Message),
        { Action: AsynchronousCommandLineAction action } => action.InvokeAsync(parsed).GetAwaiter().GetResult(),
        _ => ((SynchronousCommandLineAction)parsed.Action!).Invoke(parsed),
    };

    private static IEnumerable<string> LinesOf(StringWriter writer) => writer.ToString().Split(writer.NewLine).SkipLast(1);

    /// <summary>Passes on the line of progress that a command keeps rewriting in a terminal.</summary>
    private sealed class ProgressWriter(Action<string> report) : TextWriter
    {
        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(string? value)
        {
            if (value?.Replace("\u001b[K", "", StringComparison.Ordinal).Trim() is { Length: > 0 } line)
            {
                report(line);
            }
        }
    }
}
