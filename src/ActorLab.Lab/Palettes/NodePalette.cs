using ActorLab.Console;
using ActorLab.Core;
using Serilog;

namespace ActorLab.Lab;

/// <summary><c>node</c>: the commands for the processes of any kind of node.</summary>
internal abstract class NodePalette(Supervisor supervisor, ILogger log)
{
    public Palette Palette => new("node", FaultSyntax.NodeSummary,
    [
        FaultSyntax.List with { Handler = Handlers.AtOnce(List) },
        OnNodes(FaultSyntax.Kill, async (c, node) =>
        {
            var pid = supervisor[node].Pid;
            await supervisor.Kill(node).ConfigureAwait(false);
            c.Line(Cell.Strong(node), AnswerText.Killed(node, pid));
        }),
        OnNodes(FaultSyntax.Pause, async (c, node) =>
        {
            await supervisor.Pause(node).ConfigureAwait(false);
            c.Line(Cell.Strong(node), AnswerText.Paused(node));
        }),
        OnNodes(FaultSyntax.Resume, async (c, node) =>
        {
            await supervisor.Resume(node).ConfigureAwait(false);
            c.Line(Cell.Strong(node), AnswerText.Resumed);
        }),
        .. CanStarve ? [OnNodes(AkkaSyntax.Starve, Starve)] : Array.Empty<Command>(),
        .. OwnCommands,
    ]);

    protected Supervisor Supervisor => supervisor;

    protected ILogger Log => log;

    protected virtual bool CanStarve => true;

    /// <summary>The commands that start and stop this kind of node.</summary>
    protected abstract IEnumerable<Command> OwnCommands { get; }

    /// <summary>Writes the output of <c>node list</c>.</summary>
    protected abstract void List(CommandContext c);

    /// <summary>A command that does one thing to each of the named nodes, to all at one time.</summary>
    protected Command OnNodes(string name, string description, Func<CommandContext, string, Task> work) =>
        OnNodes(FaultSyntax.OnNodes(name, description), work);

    protected Command OnNodes(Command command, Func<CommandContext, string, Task> work) =>
        command with
        {
            GoesOn = $"The lab will still {command.Name} the nodes: node list shows the progress.",
            Handler = (c, _) =>
            {
                var nodes = c.Nodes("nodes");
                log.Information("node {Command} {Nodes}", command.Name, string.Join(",", nodes));
                return AllOf(nodes.Select(node => work(c, node)).ToList());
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

    private async Task Starve(CommandContext c, string node)
    {
        var share = c.Number("share");
        await supervisor.Starve(node, share).ConfigureAwait(false);
        c.Line(Cell.Strong(node), AkkaSyntax.Starved(node, share));
    }

    /// <summary>Waits for all, so that one node's failure does not hide what happened to the others.</summary>
    private static async Task AllOf(List<Task> works)
    {
        await Task.WhenAll(works).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var failures = works.Where(work => work.Exception is not null).Select(work => work.Exception!.InnerException!).ToList();
        if (failures.Count > 1 && failures.All(failure => failure is CommandFailed))
        {
            throw new CommandFailed(string.Join(" ", failures.Select(failure => failure.Message)));
        }

        await Task.WhenAll(works).ConfigureAwait(false);
    }
}
