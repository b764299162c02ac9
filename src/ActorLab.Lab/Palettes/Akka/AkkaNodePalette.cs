using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Lab;

/// <summary><c>node</c> for nodes that run Akka: they have ports, and can stop gracefully.</summary>
internal class AkkaNodePalette(Supervisor supervisor, DataFolder folder, IFaultHost host, MachineCommands machines, ILogger log)
    : NodePalette(supervisor, host, log)
{
    /// <summary>The heading of the port that serves clients.</summary>
    protected virtual string ClientPort => "etcd";

    protected virtual Command Stop => Logged(Faults.Stop(Supervisor.StopLimit));

    protected virtual Command Restart => Logged(Faults.GracefulRestart);

    protected override IEnumerable<Command> OwnCommands =>
    [
        Logged(Faults.Starve),
        Stop,
        Logged(Faults.Start),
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
}
