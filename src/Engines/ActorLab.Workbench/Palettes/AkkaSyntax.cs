using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The commands of <c>node</c> and <c>cluster</c> that act on an Akka cluster, wherever it runs. Hosts add handlers.</summary>
public static class AkkaSyntax
{
    private static readonly TimeSpan ShortSlice = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LongSlice = TimeSpan.FromSeconds(10);

    public static Command Add => FaultSyntax.Of("node add", "Starts one more node, which joins the cluster.");

    public static Command Leave => FaultSyntax.Of(
        "cluster leave n3", "Makes a node leave the Akka cluster gracefully; its process then exits.",
        Parameter.Node("node", "who leaves; the first running node if omitted").Optional(), Address);

    public static Command Down => FaultSyntax.Of(
        "cluster down n3", "Marks a node as down so that the others continue without it; its process exits when it finds out.",
        Parameter.Node("node", "the node to mark as down").Optional(), Address);

    public static Command Join => FaultSyntax.Of(
        "cluster join n3 n1", "Makes a node that is in no cluster join that of another node.",
        Parameter.Node("joiner", "who joins"), Parameter.Node("node", "a member to join").Optional(), Address);

    public static Command DownUnreachable => FaultSyntax.Of(
        "cluster down-unreachable", "Marks all members as down that one node cannot reach.",
        Parameter.Node("node", "whose view counts; the best-connected node's if omitted").AsSwitch());

    private static Parameter Address => Parameter.Text("address", "its Akka address, in the place of its name", 300).AsSwitch().Short('a');

    /// <summary>
    /// A starved process stands still and then runs, slice after slice. Most slices are short, and only slow it down. The fifth of every
    /// thirty is long: at the default share, its 8 s of silence take phi over Akka's default threshold, and end well within stable-after.
    /// </summary>
    /// <param name="number">Counts the slices from 0.</param>
    /// <param name="share">Of each slice, in which the process runs.</param>
    public static (TimeSpan Stands, TimeSpan Runs) StarvedSlice(long number, double share)
    {
        var length = number % 30 == 4 ? LongSlice : ShortSlice;
        return (length - (length * share), length * share);
    }

    /// <summary>The node that a command names, by its name or its address.</summary>
    /// <param name="c">The command.</param>
    /// <param name="nodeAt">The node with an Akka address; null if there is none.</param>
    /// <exception cref="BadInput">Both or neither are given, or no node has that address.</exception>
    public static string Named(CommandContext c, Func<string, string?> nodeAt) => (c.NodeOrNull("node"), c.TextOrNull("address")) switch
    {
        ({ } node, null) => node,
        (null, { } address) => nodeAt(address)
            ?? throw new BadInput($"No node has the address {SafeText.Shorten(address, 100)}: cluster show lists them."),
        _ => throw new BadInput("Name one node, such as n2, or give its address with --address."),
    };

    /// <summary>Like <see cref="Named"/>, but a bare <see cref="Leave"/> means the first running node, and says so.</summary>
    public static string Leaver(CommandContext c, Func<string, string?> nodeAt, Func<string> firstRunning)
    {
        if (c.Has("node") || c.Has("address"))
        {
            return Named(c, nodeAt);
        }

        var node = firstRunning();
        c.Line($"No node is named, so this goes to {node}, the first that runs.", Tone.Dim);
        return node;
    }
}
