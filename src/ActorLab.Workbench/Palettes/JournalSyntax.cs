using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A command of <c>journal</c> that begins a fault, on processes and in a browser alike.</summary>
internal sealed class JournalSyntax(Command command, Func<CommandContext, NodeId, FaultAction> faultOf)
{
    public const string Summary = "Make the application's journal slow or failing, or kill a node at a write.";
    public const string Healed = "all journals are healthy";

    public static JournalSyntax[] All =>
    [
        new(FaultSyntax.Of(
                "journal slow 500ms", "Writes are acknowledged later.",
                Parameter.Duration("by", "the delay").Between(TimeSpan.FromMilliseconds(1), LinkRule.LongestDelay), Nodes),
            (c, node) => new FaultAction.Journal(node, c.Duration("by"))),
        new(FaultSyntax.Of("journal fail --nodes n1", "Writes and recoveries fail, as if the database were away.", Nodes),
            (_, node) => new FaultAction.Journal(node, Fails: true)),
        new(FaultSyntax.Of(
                "journal kill n2", "Kills nodes at their next write, before it is stored.", FaultSyntax.Nodes,
                Parameter.Flag("stored", "store it first, but do not acknowledge it")),
            (c, node) => new FaultAction.CrashAtWrite(node, c.Flag("stored"))),
    ];

    public static Command Heal => FaultSyntax.Of("journal heal", "Ends all faults of journals.");

    public Command Command => command;

    private static Parameter Nodes => Parameter.NodeList("nodes", "whose journal; that of all nodes if omitted").AsSwitch();

    public List<FaultAction> Read(CommandContext c, IEnumerable<string> allNodes) =>
        [.. (c.Has("nodes") ? c.Nodes("nodes") : allNodes).Select(node => faultOf(c, new NodeId(node)))];
}
