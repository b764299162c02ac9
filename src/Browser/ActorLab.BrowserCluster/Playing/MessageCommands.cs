using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary><c>message</c>: lists and follows the program's messages, and lets the reader be the network for them.</summary>
/// <param name="now">The moment at which a command is typed.</param>
/// <param name="reach">Brings the nodes to that moment.</param>
internal sealed class MessageCommands(ClusterMoment now, Func<IPlayedNodes> reach)
{
    private const int MaxCount = 100_000;

    private static readonly Parameter[] Which =
    [
        Parameter.Text("type", "the name of the message's class; any of the program's if omitted", 200).Optional(),
        Parameter.Node("from", "the node that sends it").AsSwitch(),
        Parameter.Node("to", "the node that it goes to").AsSwitch(),
        Parameter.Integer("count", "how many").Between(1, MaxCount).AsSwitch().Or(1),
        Parameter.Integer("skip", "how many of those that are under way to leave alone").Between(0, MaxCount).AsSwitch().Or(0),
        Parameter.Flag("all", "all that match"),
    ];

    private static readonly Parameter Writer = Parameter.Text("of", "a persistence id; the next write of any actor if omitted", 500)
        .AsSwitch();

    public Palette Palette => new("message", "Follow the program's messages, hold or drop those between nodes, or strike one write.",
    [
        .. QueriesAt(now).All,
        FaultSyntax.Of(
            "message step", "Lets the nodes run until the program has handled a message, for half a second at most.",
            Parameter.Integer("count", "how many such steps").Between(1, MaxCount).Or(1)).Doing(_ => { }),
        FaultSyntax.Of("message hold Deposit --to n2", "Holds a message that is under way between nodes, or else the next one.", Which)
            .Doing(c => Strike(c, holds: true)),
        FaultSyntax.Of("message release --all", "Lets a held message go on. With --all, later ones are no longer held or dropped.", Which)
            .Doing(Release),
        FaultSyntax.Of("message drop Deposit", "Drops a message that is under way between nodes, or else the next one.", Which)
            .Doing(c => Strike(c, holds: false)),
        FaultSyntax.Of("message fail-write", "Makes the next write to the journal fail.", Writer)
            .Doing(c => StrikeWrite(c, new JournalFault(TimeSpan.Zero, Fails: true, KillPoint.None), "will fail")),
        FaultSyntax.Of(
            "message delay-write 2s", "Delays the journal's answer to the next write.",
            Parameter.Duration("by", "the delay").Between(TimeSpan.FromMilliseconds(1), LinkRule.LongestDelay), Writer)
            .Doing(c => StrikeWrite(c, new JournalFault(c.Duration("by"), Fails: false, KillPoint.None), "will be confirmed late")),
    ]);

    public static MessageQueries QueriesAt(ClusterMoment now) => new(_ => Task.FromResult(now.Record), ClusterMoment.ExactNameOf);

    private static HopPattern PatternOf(CommandContext c)
    {
        var pattern = new HopPattern(c.TextOrNull("type"), c.NodeOrNull("from"), c.NodeOrNull("to"));
        return pattern.From is not null && pattern.From == pattern.To
            ? throw new BadInput("Akka neither loses nor holds up a message within a node: name two different nodes.")
            : pattern;
    }

    private static List<Hop> Chosen(CommandContext c, IEnumerable<RemoteHop> candidates) =>
    [
        .. candidates.Select(remote => remote.Hop).Where(PatternOf(c).Matches).Skip((int)c.Integer("skip"))
            .Take(c.Flag("all") ? int.MaxValue : (int)c.Integer("count")),
    ];

    private static bool IsOwn(Hop? hop, string type) => hop?.Is(HopTraits.Own) == true && new HopPattern(type, null, null).Matches(hop);

    private static void Note(IMessageFaults faults, CommandContext c, string clause)
    {
        faults.Note(clause);
        c.Line($"{clause}.");
    }

    private void Strike(CommandContext c, bool holds)
    {
        var pattern = PatternOf(c);
        var faults = reach().MessageFaults;
        Action<Hop> strike = holds ? faults.Hold : faults.Drop;
        var chosen = Chosen(c, faults.UnderWay.Where(remote => !holds || !remote.IsHeld));
        var word = holds ? "held" : "dropped";
        int? left = c.Flag("all") ? null : (int)c.Integer("count") - chosen.Count;
        if (left != 0)
        {
            var what = pattern.Type ?? "message of the program";
            var way = $"{(pattern.From is null ? "" : $" from {pattern.From}")}{(pattern.To is null ? "" : $" to {pattern.To}")}";
            var which = left switch { null => $"Each {what}", 1 => $"The next {what}", _ => $"The next {left} times, a {what}" };
            faults.Await(pattern, left, holds);
            Note(faults, c, $"{which}{(way == "" ? " between nodes" : way)} will be {word}");
            if (pattern.Type is { } type && !now.Record.Stretches.SelectMany(steps => steps).Any(step => IsOwn(step.Hop, type)))
            {
                c.Line($"The record has no {type} of the program's so far. Akka's own messages are never {word} this way.", Tone.Warn);
            }
        }

        foreach (var hop in chosen)
        {
            strike(hop);
            c.Line($"{HopWords.LabelOf(hop)} from {hop.From.Node} to {hop.To.Node} is {word}.");
        }
    }

    private void Release(CommandContext c)
    {
        var pattern = PatternOf(c);
        var faults = reach().MessageFaults;
        var chosen = Chosen(c, faults.UnderWay.Where(remote => remote.IsHeld));
        if (c.Flag("all") && faults.EndRules(pattern))
        {
            Note(faults, c, "Later messages will pass");
        }
        else if (chosen.Count == 0)
        {
            throw new CommandFailed("No such message is held.");
        }

        foreach (var hop in chosen)
        {
            faults.Release(hop);
            c.Line($"{HopWords.LabelOf(hop)} from {hop.From.Node} to {hop.To.Node} is released.");
        }
    }

    private void StrikeWrite(CommandContext c, JournalFault fault, string fate)
    {
        var faults = reach().MessageFaults;
        var writer = c.TextOrNull("of");
        faults.AwaitWrite(writer, fault);
        Note(faults, c, $"The next write{(writer is null ? "" : $" of {SafeText.Shorten(writer, 60)}")} {fate}");
    }
}
