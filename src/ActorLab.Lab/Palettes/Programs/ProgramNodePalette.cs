using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Programs;
using Serilog;

namespace ActorLab.Lab;

/// <summary><c>node</c> for a program. It has no ports and, as in Maelstrom, is never asked to end.</summary>
internal sealed class ProgramNodePalette(LivePrograms bin, Supervisor supervisor, ILogger log) : NodePalette(supervisor, log)
{
    /// <summary>A program's verdict would take its late answers for its own fault.</summary>
    protected override bool CanStarve => false;

    protected override IEnumerable<Command> OwnCommands =>
    [
        OnNodes("start", "Starts nodes that are down, and sends them init.", (c, node) => Start(c, node, Supervisor.Start)),
        OnNodes(FaultSyntax.Restart, (c, node) => Start(c, node, Supervisor.Restart)),
    ];

    protected override void List(CommandContext c) => ShowProcesses(c, Supervisor.Nodes, portColumns: [], portsOf: _ => []);

    private async Task Start(CommandContext c, string node, Func<string, Task> start)
    {
        await start(node).ConfigureAwait(false);
        c.Progress($"{node} starts");
        if (await bin.WhyNotReady(node).ConfigureAwait(false) is { } why)
        {
            throw new CommandFailed(why);
        }

        c.Line(Cell.Strong(node), $" runs as process {Supervisor[node].Pid}");
    }
}
