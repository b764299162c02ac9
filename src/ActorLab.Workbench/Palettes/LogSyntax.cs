using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>What <c>log tail</c> has in common on real and on simulated nodes.</summary>
internal static class LogSyntax
{
    public const string Summary = "The logs of all nodes in one place.";
    public const string NoMatch = "No line matches. Only the latest lines of each node are kept.";

    public static Parameter Request =>
        Parameter.Text("request", "only lines of the request with this id", RequestNotes.MaxIdLength).AsSwitch();

    public static Command Tail =>
        FaultSyntax.Of("log tail", "Shows the last lines of all nodes, including dead ones, with causes before their effects.", Request);

    public static void Show(OutputWriter output, long at, string node, string level, string source, string text)
    {
        var tone = level switch { "error" => Tone.Bad, "warn" => Tone.Warn, _ => Tone.Plain };
        output.Line(Cell.Dim($"{ClockText.Moment(at)} "), Cell.Strong(node), Cell.Dim($" {level,-5} {source,-14} "), new Cell(text, tone));
    }
}
