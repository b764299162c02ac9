namespace ActorLab.Playground;

/// <summary>The console's commands that a run in the page understands. They are typed as in <c>pbm</c>.</summary>
public static class Commands
{
    /// <summary>The player has the code that a spec needs, so it takes this line itself. Only a lesson sends it to an engine.</summary>
    public static Command SaveSpec => FaultSyntax.Reading("live spec", "Saves the run so far as a TestKit spec.")
        .Doing(_ => throw new CommandFailed("Only a run under Explore can be saved as a spec."));

    public static Command[] OnMessages() => [TimeSyntax.Deliver, TimeSyntax.Drop, TimeSyntax.Duplicate];

    public static Palette TimePalette(Command[] commands) => new("time", "Decide what becomes of single messages.", commands);

    /// <summary>Runs a handler that is shared with the labs. Here no host makes it wait.</summary>
    public static void Execute(Command command, CommandContext c) => command.Handler!(c, CancellationToken.None).GetAwaiter().GetResult();

    /// <summary>Reads a line against the definitions.</summary>
    /// <exception cref="BadInput">It is none of these commands.</exception>
    public static (string Palette, string Command, CommandContext Given) Parse(
        string line, PaletteSet palettes, Set<NodeId> nodes, Func<string, string, string?>? whyAbsent = null)
    {
        var words = WordsOf(line);
        if (words is [var first, var second, ..] && (whyAbsent ?? WhyAbsent)(first, second) is { } reason
            && !palettes.Palettes.Any(palette => palette.Name == first && palette.Commands.Any(known => known.Name == second)))
        {
            throw new BadInput($"{SafeText.Shorten($"{first} {second}", 60)} {reason}");
        }

        var call = CommandLine.Parse(words, palettes);
        var (_, command) = palettes.Find(call.Palette, call.Command);
        var arguments = ArgumentBinder.Bind(call.Palette, command, call.Arguments, [.. nodes.Select(node => node.Name)]);
        return (call.Palette, call.Command, new CommandContext(arguments, _ => { }) { Call = call });
    }

    /// <returns>Null unless the line asks for help, as it would in <c>pbm</c>.</returns>
    /// <exception cref="BadInput">It names a palette or a command that does not exist here.</exception>
    public static Reply? HelpFor(string line, PaletteSet palettes)
    {
        var words = WordsOf(line);
        if (!words.Take(2).Contains("help") && !words.Contains("--help"))
        {
            return null;
        }

        var reply = new Reply("");
        reply.Outputs.AddRange(PbmHelp.On([.. words.Where(word => word is not ("help" or "--help")).Take(2)], palettes));
        return reply;
    }

    public static List<string> WordsOf(string line)
    {
        var words = CommandLine.Split(line);
        return words is ["pbm", .. var rest] ? rest : words;
    }

    /// <summary>What the stage says when a command runs, such as "n1 crashes" for <c>node kill n1</c>.</summary>
    public static string CaptionOf(string line) => line.Split(' ') switch
    {
        ["node", "kill", [not '-', ..] node] => $"{node} crashes",
        ["node", "start", [not '-', ..] node] => $"{node} starts again",
        ["node", "pause", [not '-', ..] node] => $"{node} is paused",
        ["node", "resume", [not '-', ..] node] => $"{node} resumes",
        [_, "wait", [.. var seconds, 's']] when seconds.All(char.IsAsciiDigit) => $"{seconds} s later",
        _ => $"Command: {line}",
    };

    /// <summary>Why the page lacks a command of the cluster, as the rest of a sentence; null for other words.</summary>
    public static string? WhyAbsent(string palette, string command) => (palette, command) switch
    {
        ("time", "slow" or "step" or "until" or "resume" or "show") =>
            "is for a cluster. Here the page's controls move time, and the stage shows messages and timers.",
        ("model", _) => "is for lessons and a lab's console. Here you choose each step under Be the network.",
        ("cluster" or "actor" or "remote" or "cluster-sharding" or "scenario" or "fault" or "trace" or "log" or "lesson", _)
            or ("node", "stop" or "starve" or "invite" or "forget")
            or ("live", "link" or "close" or "load" or "break" or "plan")
            or ("clocks", "source" or "compare")
            or ("partition", "flap")
            or (_, "place" or "watch") => "needs a cluster of processes: lab up starts one on your machine.",
        _ => null,
    };
}
