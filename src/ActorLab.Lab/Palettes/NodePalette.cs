using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>node</c>: the processes.</summary>
internal static class NodePalette
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    public static Palette For(LabContext lab) => new("node", "Kill, pause and start the nodes' processes.",
    [
        new Command("list", "Lists the nodes and their processes, and the machines of a lab that has several.")
        {
            Example = "node list",
            Handler = (c, _) => List(lab, c),
        },
        OnNodes(lab, "kill", "Ends processes at once (SIGKILL), as a power cut would; a paused one too.", async (c, node) =>
        {
            var pid = lab.Supervisor[node].Pid;
            await lab.Supervisor.Kill(node).ConfigureAwait(false);
            c.Line(Cell.Strong(node), $" was killed (process {pid}); node start {node} starts it again");
        }),
        OnNodes(lab, "pause", "Freezes processes (SIGSTOP): they keep their ports and answer nobody.", async (c, node) =>
        {
            await lab.Supervisor.Pause(node).ConfigureAwait(false);
            c.Line(Cell.Strong(node), $" is paused; node resume {node} resumes it");
        }),
        OnNodes(lab, "resume", "Resumes paused processes (SIGCONT).", async (c, node) =>
        {
            await lab.Supervisor.Resume(node).ConfigureAwait(false);
            c.Line(Cell.Strong(node), " is running again");
        }),
        .. lab.Bin is null ? Graceful(lab) : Outright(lab),
    ]);

    /// <summary>As in Maelstrom, a program is never asked to end.</summary>
    private static IEnumerable<Command> Outright(LabContext lab) =>
    [
        OnNodes(lab, "start", "Starts nodes that are down, and sends them init.", (c, node) => Start(lab, c, node, lab.Supervisor.Start)),
        OnNodes(lab, "restart", "Kills nodes and starts them again.", (c, node) => Start(lab, c, node, lab.Supervisor.Restart)),
    ];

    private static IEnumerable<Command> Graceful(LabContext lab) =>
    [
        OnNodes(lab, "stop", $"Asks processes to exit gracefully (SIGTERM), and kills them after {Durations.Format(lab.Supervisor.StopLimit)}.", async (c, node) =>
        {
            if (lab.App is not null)
            {
                c.Progress($"{node} has {Durations.Format(lab.Supervisor.StopLimit)} to exit");
            }

            var ended = await lab.Supervisor.Stop(node).ConfigureAwait(false);
            c.Line(Cell.Strong(node), ended ? " stopped"
                : !Posix.HasSignals ? " was killed: Windows cannot ask a process to stop"
                : $" did not stop within {Durations.Format(lab.Supervisor.StopLimit)} and was killed");
        }),
        OnNodes(lab, "start", "Starts stopped nodes from their data.", (c, node) => Start(lab, c, node, lab.Supervisor.Start)),
        Upgrading(
            lab,
            OnNodes(lab, "restart", "Stops nodes gracefully and starts them again.", (c, node) => Start(lab, c, node, lab.Supervisor.Restart))),
        .. MachineCommands.For(lab),
    ];

    /// <summary>An application's node can come back with another program. That is built first, so a mistake stops no node.</summary>
    private static Command Upgrading(LabContext lab, Command restart) => lab.App is not { } app ? restart : restart with
    {
        Parameters =
        [
            .. restart.Parameters,
            Parameter.Text("app", "the project or dll to run from now on; a relative path begins where lab up ran", 1_000).AsSwitch(),
        ],
        TimeLimit = TimeSpan.FromMinutes(20),
        Handler = async (c, stopped) =>
        {
            if (c.TextOrNull("app") is not { } path)
            {
                await restart.Handler!(c, stopped).ConfigureAwait(false);
                return;
            }

            var built = await AppBuild.Of(path, c.Progress, stopped).ConfigureAwait(false);
            var library = built.IsDescription ? throw new BadInput($"{path} is a description: name the program itself.") : built.Library;
            foreach (var node in c.Nodes("nodes"))
            {
                lab.Log.Information("node restart {Node} with {Library}", node, library);
                app.Replace(node, library);
                await Start(lab, c, node, lab.Supervisor.Restart).ConfigureAwait(false);
                await UntilUp(lab, c, node, stopped).ConfigureAwait(false);
            }
        },
        GoesOn = "A node that is restarting still starts again: node list shows what each node runs.",
    };

    /// <summary>If the next node left before this one is back, an upgrade could take the cluster's last member away.</summary>
    private static async Task UntilUp(LabContext lab, CommandContext c, string node, CancellationToken stopped)
    {
        c.Progress($"{node} joins the cluster");
        for (var end = DateTimeOffset.Now + StartLimit; DateTimeOffset.Now < end; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            try
            {
                if ((await lab.Nodes.Status(node, stopped).ConfigureAwait(false)).ClusterStatus == "Up")
                {
                    return;
                }
            }
            catch (NodeSilent) when (lab.Supervisor[node].Life is NodeLife.Failed or NodeLife.Stopped)
            {
                throw new CommandFailed(lab.App!.WhyNotStarted(lab.Supervisor[node]));
            }
            catch (NodeSilent)
            {
                // It is busy; the next look asks again.
            }
        }

        throw new CommandFailed(
            $"{node} runs the new program, but is not up after {Durations.Format(StartLimit)}: cluster status shows who reaches whom.");
    }

    /// <summary>A command that does one thing to each of the named nodes, to all at one time.</summary>
    private static Command OnNodes(LabContext lab, string name, string description, Func<CommandContext, string, Task> work) =>
        new(name, description)
        {
            Parameters = [Parameter.NodeList("nodes", "one or more nodes")],
            Example = $"node {name} n1",
            GoesOn = $"The lab will still {name} the nodes: node list shows the progress.",
            Handler = (c, _) =>
            {
                var nodes = c.Nodes("nodes");
                lab.Log.Information("node {Command} {Nodes}", name, string.Join(",", nodes));
                return AllOf(nodes.Select(node => work(c, node)).ToList());
            },
        };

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

    private static Task List(LabContext lab, CommandContext c)
    {
        var ports = lab.Folder.Run.Nodes.ToDictionary(p => p.Name);
        Column[] portColumns = lab.Bin is null ? [Column.Right("remoting"), Column.Right("control"), lab.HasRoles ? "etcd" : "http"] : [];
        Cell[] PortsOf(string node) => lab.Bin is null && ports[node] is var its
            ? [its.RemotingPort, its.ControlPort, its.ClientPort > 0 ? its.ClientPort : ""]
            : [];
        c.Table(
            ["node", "process", Column.Right("pid"), Column.Right("for"), Column.Right("starts"), .. portColumns, "last end"],
            lab.Supervisor.Nodes.Where(node => lab.Bin is not null || ports.ContainsKey(node.Name)).Select(node => (Cell[])
            [
                Cell.Strong(node.Name),
                NodeSurvey.LifeOf(node),
                node.Pid is { } pid ? pid : "",
                node.Started is { } started ? LabPalettes.Since(DateTimeOffset.Now - started) : "",
                node.Starts,
                .. PortsOf(node.Name),
                node.LastEnd,
            ]));
        foreach (var because in lab.Supervisor.Nodes.Select(node => node.EndedBecause).OfType<string>())
        {
            c.Line($"{because}.", Tone.Warn);
        }

        foreach (var same in lab.Supervisor.Names.GroupBy(node => lab.App?.ProgramOf(node).Path).Where(same => same.Key is not null))
        {
            c.Line($"{string.Join(", ", same)}: {same.Key}", Tone.Dim);
        }

        MachineCommands.List(lab, c);
        return Task.CompletedTask;
    }

    /// <summary>Done when the node has its fault plan and its roles run.</summary>
    internal static async Task Start(LabContext lab, CommandContext c, string node, Func<string, Task> start)
    {
        if (lab.Options.Shape.Store == "memory" && lab.Supervisor[node].Starts > 0)
        {
            throw new CommandFailed(
                $"This lab keeps its disks in memory: {node} would come back having forgotten its votes and its log, and could break what "
                + "the others promised. Start a lab with --store sqlite to see restarts.");
        }

        await start(node).ConfigureAwait(false);
        c.Progress($"{node} starts");
        if (lab.Bin is { } bin)
        {
            var why = await bin.WhyNotReady(node).ConfigureAwait(false);
            c.Line(Cell.Strong(node), why is null ? $" runs as process {lab.Supervisor[node].Pid}" : throw new CommandFailed(why));
            return;
        }

        var deadline = DateTimeOffset.Now + StartLimit;
        NodeStatus? status = null;
        while (DateTimeOffset.Now < deadline)
        {
            var info = lab.Supervisor[node];
            if (info.Life is NodeLife.Failed or NodeLife.Stopped)
            {
                throw new CommandFailed(lab.App?.WhyNotStarted(info)
                    ?? $"{node} exited during startup ({info.LastEnd}){NodeProcess.ReasonIn(lab.Supervisor.LastLines(node))}");
            }

            try
            {
                status = await lab.Nodes.Status(node, CancellationToken.None).ConfigureAwait(false);
                if (status.Roles.FirstOrDefault(role => role.Halted) is { } halted)
                {
                    throw new CommandFailed($"{node} runs as process {status.Pid}, but {halted.Address} does not: {halted.HaltReason ?? "it is halted."}");
                }

                if (status.Roles.All(role => role.Running))
                {
                    c.Line(Cell.Strong(node), $" runs as process {status.Pid}, incarnation {status.Incarnation}");
                    return;
                }
            }
            catch (NodeSilent)
            {
                // It is starting still.
            }

            await Task.Delay(Pause).ConfigureAwait(false);
        }

        throw new CommandFailed(status is not null
            ? $"{node} runs as process {status.Pid}, but after {Durations.Format(StartLimit)} not all of its roles do: they are reading their disks."
            : $"{node} runs but did not answer within {Durations.Format(StartLimit)}; its log is in {lab.Folder.NodeFolder(node)}.");
    }
}
