using ActorLab.Console;
using ActorLab.Core;
using Serilog;

namespace ActorLab.Lab;

/// <summary><c>node</c> for nodes that run Akka: they have ports, and can stop gracefully.</summary>
internal class AkkaNodePalette(Supervisor supervisor, DataFolder folder, NodeStarter starter, MachineCommands machines, ILogger log)
    : NodePalette(supervisor, log)
{
    protected NodeStarter Starter => starter;

    protected string StopLimit => Durations.Format(Supervisor.StopLimit);

    /// <summary>The heading of the port that serves clients.</summary>
    protected virtual string ClientPort => "etcd";

    protected virtual Command Restart =>
        OnNodes(FaultSyntax.GracefulRestart, (c, node) => starter.Start(c, node, Supervisor.Restart));

    protected override IEnumerable<Command> OwnCommands =>
    [
        OnNodes(AkkaSyntax.Stop(Supervisor.StopLimit), Stop),
        OnNodes(FaultSyntax.Start, (c, node) => starter.Start(c, node, Supervisor.Start)),
        Restart,
        .. machines.All,
    ];

    protected override void List(CommandContext c)
    {
        var ports = folder.Run.Nodes.ToDictionary(node => node.Name);
        ShowProcesses(
            c,
            Supervisor.Nodes.Where(node => ports.ContainsKey(node.Name)),
            [Column.Right("remoting"), Column.Right("control"), ClientPort],
            node => [ports[node].RemotingPort, ports[node].ControlPort, ports[node].ClientPort > 0 ? ports[node].ClientPort : ""]);
        machines.List(c);
    }

    protected virtual async Task Stop(CommandContext c, string node)
    {
        var ended = await Supervisor.Stop(node).ConfigureAwait(false);
        c.Line(Cell.Strong(node), ended ? " stopped" : $" did not stop within {StopLimit} and was killed");
    }
}
