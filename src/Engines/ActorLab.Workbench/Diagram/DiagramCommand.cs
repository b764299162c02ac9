using System.CommandLine;
using ActorLab.Console;
using Command = System.CommandLine.Command;

namespace ActorLab.Workbench;

/// <summary><c>lab diagram</c>.</summary>
public static class DiagramCommand
{
    private static readonly Argument<string[]> Files = new("file")
    {
        Arity = ArgumentArity.OneOrMore,
        Description = "Events that --jsonl wrote, or the trace lines of one or more nodes (pbm trace save)",
    };

    public static Command Build()
    {
        var command = new Command(
            "diagram",
            "Draw saved events or traces of nodes as a space-time diagram: in the terminal, as a page, or for ShiViz. Traces of several nodes are merged.\n"
            + "Without an option it shows the diagram in the terminal.");
        command.Arguments.Add(Files);
        DiagramOutputs.AddTo(command);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        DiagramOutputs.RequireWritable(parsed);
        var picture = TraceFiles.Read(parsed.GetRequiredValue(Files));
        DiagramOutputs.Show(parsed, picture, Renderers.For(PbmIo.OfProcess(), json: false), orText: true);
        return ExitCode.Success;
    }
}
