namespace ActorLab.Playground;

/// <summary>The console's commands that a run in the page understands. They are typed as in <c>pbm</c>.</summary>
internal static class Commands
{
    private static readonly Parameter Message = Parameter.Integer("message", "its number, which a click on it shows");

    public static Command Pause => FaultSyntax.OnTime("pause", "Stops the time.");

    public static Command Hold => FaultSyntax.OnTime("hold 7", "Keeps a message under way until you deliver or drop it.", Message);

    public static Command[] OnMessages() => [FaultSyntax.Deliver(Message), FaultSyntax.Drop(Message), FaultSyntax.Duplicate(Message)];

    public static Palette TimePalette(Command[] commands) => new("time", "Decide what becomes of single messages.", commands);

    public static PaletteSet ForSteering() =>
        new([new Palette("node", FaultSyntax.NodeSummary, [FaultSyntax.Kill, FaultSyntax.Start]), TimePalette([Pause, .. OnMessages()])]);

    /// <summary>Reads a line against the definitions.</summary>
    /// <exception cref="BadInput">It is none of these commands.</exception>
    public static (string Palette, string Command, CommandContext Given) Parse(string line, PaletteSet palettes, Set<NodeId> nodes)
    {
        var call = CommandLine.Parse(WordsOf(line), palettes);
        var (_, command) = palettes.Find(call.Palette, call.Command);
        var arguments = ArgumentBinder.Bind(call.Palette, command, call.Arguments, [.. nodes.Select(node => node.Name)]);
        return (call.Palette, call.Command, new CommandContext(arguments, _ => { }));
    }

    public static List<string> WordsOf(string line)
    {
        var words = CommandLine.Split(line);
        return words is ["pbm", .. var rest] ? rest : words;
    }
}
