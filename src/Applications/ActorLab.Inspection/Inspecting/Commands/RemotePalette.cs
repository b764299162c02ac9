using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary><c>remote</c>: the connections of Akka.Remote.</summary>
internal sealed class RemotePalette(IInspectedCluster cluster)
{
    public Palette Palette => new("remote", "Akka.Remote: connections, errors and quarantines.",
    [
        FaultSyntax.Reading("remote stats", "Counts each node's remoting events since it started.") with { Handler = Stats },
        FaultSyntax.Reading("remote refused", "Lists the peers that each node has quarantined or gated.") with { Handler = Refused },
    ]);

    private async Task Stats(CommandContext c, CancellationToken stopped)
    {
        string[] kinds = [RemoteLine.Connected, RemoteLine.Disconnected, RemoteLine.Failed, RemoteLine.Quarantined];
        var reports = await cluster.AskAll<RemoteReport>(c, "remote", stopped).ConfigureAwait(false);
        c.Table(
            ["node", .. new[] { "connections", "disconnections", "errors", "quarantines" }.Select(Column.Right)],
            reports.Select(IReadOnlyList<Cell> (one) =>
                [Cell.Strong(one.Node), .. kinds.Select(kind => (Cell)one.Answer.Counts.GetValueOrDefault(kind))]));
    }

    private async Task Refused(CommandContext c, CancellationToken stopped)
    {
        var nodes = ClusterCommands.Answering(await cluster.Look(stopped).ConfigureAwait(false));
        if (nodes.TrueForAll(node => node.Refused.Length == 0))
        {
            c.Line("No node that answers refuses a peer.");
            return;
        }

        c.Table(["node", "refuses", "because"], nodes.SelectMany(node => node.Refused, (node, refused) => new Cell[]
        {
            Cell.Strong(node.Node), refused.Peer,
            refused.GatedMillis is { } millis
                ? Cell.Warn($"its address is gated for {Phrases.Seconds(millis)} more")
                : Cell.Bad($"UID {refused.QuarantinedUid} is quarantined; a restart has a new UID"),
        }));
    }
}
