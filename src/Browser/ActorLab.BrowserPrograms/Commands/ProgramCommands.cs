using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary><c>program</c>: the console of a reader's program.</summary>
/// <param name="reach">Brings the run to the moment at which a command is typed.</param>
internal sealed class ProgramCommands(Func<ProgramRun> reach)
{
    public const string Shuffle = "program shuffle";

    private const int MaxLine = 1_000;

    public Palette Palette => new("program", "Type into the program's console, or read all that it has printed.",
    [
        FaultSyntax.Of(
            "program input \"hello\"", "Types a line, and presses Enter.",
            Parameter.Text("line", "it may be empty", MaxLine).Optional().OrEmpty(),
            Parameter.Node("node", "whose console; the first that waits for input if omitted").AsSwitch()).Doing(Type),
        FaultSyntax.Reading("program output", "Shows the last 10,000 lines that the program has printed or logged.").Doing(ShowOutput),
        FaultSyntax.Of("program join", "Joins the nodes of a program that names no seed nodes.")
            .Doing(c => c.Line($"The nodes join {reach().JoinAll()}")),
        FaultSyntax.Of(
            $"{Shuffle} 7", "Goes on with another order of messages, as real threads may.",
            Parameter.Integer("seed", "the same one gives the same order").Between(0, int.MaxValue))
            .Doing(c => reach().Shuffle(c.Integer("seed"))),
    ]);

    private void Type(CommandContext c)
    {
        var wanted = c.NodeOrNull("node");
        var process = reach().Processes.Where(known => !known.HasEnded && known.Name == (wanted ?? known.Name))
            .OrderByDescending(known => known.IsReading).FirstOrDefault()
            ?? throw new CommandFailed(wanted is null ? "No process is running." : $"{wanted} has no running process of its own.");
        process.Type(c.TextOrNull("line") ?? "");
    }

    private void ShowOutput(CommandContext c)
    {
        foreach (var line in reach().Log.All)
        {
            c.Line($"{ClusterMoment.NameOf(line.At)} {line.Node}: {line.Text}");
        }
    }
}
