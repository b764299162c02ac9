using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Lab;

/// <summary><c>node</c>: the commands for the processes of any kind of node.</summary>
internal abstract class NodePalette(Supervisor supervisor, IFaultHost host, ILogger log)
{
    public Palette Palette => new("node", FaultSyntax.NodeSummary,
    [
        FaultSyntax.List with { Handler = Command.AtOnce(List) },
        .. Faults.Common.Select(Logged),
        .. OwnCommands,
    ]);

    protected Supervisor Supervisor => supervisor;

    protected ILogger Log => log;

    protected NodeFaultCommands Faults { get; } = new(() => host);

    /// <summary>The commands that start and stop this kind of node.</summary>
    protected abstract IEnumerable<Command> OwnCommands { get; }

    /// <summary>Writes the output of <c>node list</c>.</summary>
    protected abstract void List(CommandContext c);

    /// <summary>A command on nodes goes into the lab's log, and outlasts an interrupt.</summary>
    protected Command Logged(Command command) => command with
    {
        GoesOn = $"The lab will still {command.Name} the nodes: node list shows the progress.",
        Handler = (c, stopped) =>
        {
            log.Information("node {Command} {Nodes}", command.Name, string.Join(",", c.Nodes("nodes")));
            return command.Handler!(c, stopped);
        },
    };

    protected void ShowProcesses(CommandContext c, IEnumerable<NodeInfo> nodes, Column[] portColumns, Func<string, Cell[]> portsOf)
    {
        c.Table(
            ["node", "process", Column.Right("pid"), Column.Right("for"), Column.Right("starts"), .. portColumns, "last end"],
            nodes.Select(node => (Cell[])
            [
                Cell.Strong(node.Name),
                NodeSurvey.LifeOf(node),
                node.Pid is { } pid ? pid : "",
                node.Started is { } started ? Uptime.Text(DateTimeOffset.Now - started) : "",
                node.Starts,
                .. portsOf(node.Name),
                node.LastEnd,
            ]));
        foreach (var because in supervisor.Nodes.Select(node => node.EndedBecause?.Sentence).OfType<string>())
        {
            c.Line($"{because}.", Tone.Warn);
        }
    }
}
