using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>What <c>log tail</c> has in common on real and on simulated nodes.</summary>
public static class LogSyntax
{
    public const string Summary = "The logs of all nodes in one place.";
    public const string NoMatch = "No line matches. Only the latest lines of each node are kept.";
    public const int MaxLines = 10_000;

    private static readonly string[] Levels = ["debug", "info", "warn", "error"];

    public static Parameter Grep =>
        Parameter.Text("grep", "only lines whose text, source or level contains this, ignoring case", 200).AsSwitch();

    public static Parameter OfNodes => Parameter.NodeList("node", "only lines of these nodes").AsSwitch();

    public static Parameter Lines => Parameter.Integer("lines", "how many").AsSwitch().Between(0, MaxLines);

    public static Parameter Request =>
        Parameter.Text("request", "only lines of the request with this id", RequestNotes.MaxIdLength).AsSwitch();

    public static Command Tail =>
        FaultSyntax.Reading(
            "log tail", "Shows the last lines of all nodes, including dead ones, with causes before their effects.", Request);

    public static Command Peek =>
        new("peek", "Shows the last warnings and errors of all nodes, or the last lines of another level and above.")
        {
            Parameters = [Parameter.Choice("level", "the lowest level to show", Levels).AsSwitch().Or("warn"), OfNodes, Lines.Or(20)],
            OnlyReads = true,
            Example = "log peek --level error",
        };

    /// <summary>Whether a line passes the switches for nodes, level and text.</summary>
    public static bool IsWanted(CommandContext c, string node, string level, string source, string text) =>
        (!c.Has("node") || c.Nodes("node").Contains(node))
        && (c.TextOrNull("level") is not { } lowest || Array.IndexOf(Levels, level) >= Array.IndexOf(Levels, lowest))
        && (c.TextOrNull("grep") is not { } sought || $"{level} {source} {text}".Contains(sought, StringComparison.OrdinalIgnoreCase));

    public static void Show(OutputWriter output, long at, string node, string level, string source, string text) =>
        Show(output, ClockText.Moment(at), node, level, source, text);

    public static void Show(OutputWriter output, string time, string node, string level, string source, string text)
    {
        var tone = level switch { "error" => Tone.Bad, "warn" => Tone.Warn, _ => Tone.Plain };
        output.Line(Cell.Dim($"{time} "), Cell.Strong(node), Cell.Dim($" {level,-5} {source,-14} "), new Cell(text, tone));
    }
}
