using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Lab;

/// <summary><c>node</c> for a program. It has no ports and, as in Maelstrom, is never asked to end.</summary>
internal sealed class ProgramNodePalette(Supervisor supervisor, IFaultHost host, ILogger log) : NodePalette(supervisor, host, log)
{
    /// <summary>It cannot be starved, because its verdict would take the late answers for its own fault.</summary>
    protected override IEnumerable<Command> OwnCommands =>
        [Logged(Faults.Start with { Description = "Starts nodes that are down, and sends them init." }), Logged(Faults.Restart)];

    protected override void List(CommandContext c) => ShowProcesses(c, Supervisor.Nodes, portColumns: [], portsOf: _ => []);
}
