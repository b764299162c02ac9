using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The commands that change <c>journal</c>, on processes and in a browser alike.</summary>
public sealed class JournalFaultCommands(Func<IFaultHost> host)
{
    public const string Summary = "Make the application's journal slow or failing, or kill a node at a write.";

    public Command[] All =>
    [
        Of(FaultSyntax.Of(
                "journal slow 500ms", "Writes are acknowledged later.",
                Parameter.Duration("by", "the delay").Between(TimeSpan.FromMilliseconds(1), LinkRule.LongestDelay), Nodes),
            (c, node) => new FaultAction.Journal(node, c.Duration("by"))),
        Of(FaultSyntax.Of("journal fail --nodes n1", "Writes and recoveries fail, as if the database were away.", Nodes),
            (_, node) => new FaultAction.Journal(node, Fails: true)),
        Of(FaultSyntax.Of(
                "journal kill n2", "Kills nodes at their next write, before it is stored.", FaultSyntax.Nodes,
                Parameter.Flag("stored", "store it first, but do not acknowledge it")),
            (c, node) => new FaultAction.CrashAtWrite(node, c.Flag("stored"))),
        FaultSyntax.Of("journal heal", "Ends all faults of journals.") with { Handler = Heal },
    ];

    private static Parameter Nodes => Parameter.NodeList("nodes", "whose journal; that of all nodes if omitted").AsSwitch();

    private Command Of(Command syntax, Func<CommandContext, NodeId, FaultAction> faultOf) => syntax with
    {
        Handler = async (c, cancellationToken) =>
        {
            var nodes = c.Has("nodes") ? c.Nodes("nodes").Select(name => new NodeId(name)) : host().Ids;
            FaultAction[] faults = [.. nodes.Select(node => faultOf(c, node))];
            var injected = await host().Inject(new(faults), cancellationToken).ConfigureAwait(false);
            c.Line(string.Join("; ", faults.Select(FaultWords.Of)));
            Injected.WarnOf(c, injected.Unconfirmed);
        },
    };

    private async Task Heal(CommandContext c, CancellationToken cancellationToken)
    {
        await host().Inject(new(host().InForce.JournalRepairs()) { What = "journal heal" }, cancellationToken).ConfigureAwait(false);
        c.Line("all journals are healthy", Tone.Good);
    }
}
