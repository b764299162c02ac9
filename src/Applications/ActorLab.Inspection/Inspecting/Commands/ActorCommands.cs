using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>The commands of <c>actor</c> that need a running cluster.</summary>
internal sealed class ActorCommands(IInspectedCluster cluster)
{
    public IReadOnlyList<Command> All =>
    [
        FaultSyntax.Reading("actor stats", "Each node's restarts by supervisors, dead letters and fullest mailboxes.")
            with { Handler = Stats },
        FaultSyntax.Of(
            "actor crash /user/display --node n2", "Makes one actor throw an exception, so that its supervisor decides what happens.",
            Parameter.Text("path", "a path from actor hierarchy", 1_000),
            Parameter.Node("node", "where it lives; the first node that has it if omitted").AsSwitch())
            with { Handler = Crash },
    ];

    private async Task Stats(CommandContext c, CancellationToken stopped) => c.Table(
        ["node", Column.Right("restarts"), Column.Right("dead letters"), "fullest mailboxes"],
        ClusterCommands.Answering(await cluster.Look(stopped).ConfigureAwait(false)).Select(node => new Cell[]
        {
            Cell.Strong(node.Node), node.Restarts, node.DeadLetters,
            string.Join(", ", node.Mailboxes.Select(mailbox => $"{mailbox.Path} ({mailbox.Queued})")),
        }));

    private async Task Crash(CommandContext c, CancellationToken stopped)
    {
        var path = ActorPalette.LocalPath(c.Text("path"));
        if (path is "/" or "/user" or "/system")
        {
            throw new BadInput($"{path} is a guardian, whose failure ends the actor system: name an actor below it, or use node kill.");
        }

        var named = c.NodeOrNull("node");
        var frame = await cluster.Look(stopped).ConfigureAwait(false);
        var answering = frame.Nodes.Where(node => node is { IsStale: false, View: not null }).Select(node => node.Name);
        foreach (var node in named is null ? answering : [named])
        {
            if (await cluster.Crash(node, path, stopped).ConfigureAwait(false))
            {
                c.Line($"{path} on {node} throws an exception. Its supervisor decides: cluster events shows a restart, if there is one.");
                return;
            }
        }

        throw new CommandFailed(
            $"There is no actor {SafeText.Shorten(path, 100)} on {named ?? "the nodes that answer"}: actor hierarchy lists them.");
    }
}
