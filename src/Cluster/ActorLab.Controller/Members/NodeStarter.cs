using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>Starts a node that runs Akka, and waits until it is ready.</summary>
public sealed class NodeStarter(
    Supervisor supervisor, NodeClient client, DataFolder folder, LabShape shape, DiskWatch disks, Func<NodeInfo, string> whyNotStarted)
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Done when the node has its fault plan and its roles run.</summary>
    public async Task Start(CommandContext c, string node, Func<string, Task> start) =>
        c.Line(Cell.Strong(node), await Start(c.Progress, node, start).ConfigureAwait(false));

    /// <inheritdoc cref="Controller.AwaitedStart"/>
    public async Task<string> Start(Action<string> progress, string node, Func<string, Task> start)
    {
        if (shape.Store == "memory" && supervisor[node].Starts > 0)
        {
            throw new CommandFailed(
                $"This lab keeps its disks in memory: {node} would come back having forgotten its votes and its log, and could break what "
                + "the others promised. Start a lab with --store sqlite to see restarts.");
        }

        await disks.ReleaseIfRemoved(node).ConfigureAwait(false);
        await start(node).ConfigureAwait(false);
        progress($"{node} starts");
        var deadline = DateTimeOffset.Now + StartLimit;
        NodeStatus? status = null;
        while (DateTimeOffset.Now < deadline)
        {
            var info = supervisor[node];
            if (info.Life is NodeLife.Failed or NodeLife.Stopped)
            {
                throw new CommandFailed(whyNotStarted(info));
            }

            try
            {
                status = await client.Status(node, CancellationToken.None).ConfigureAwait(false);
                if (status.Roles.FirstOrDefault(role => role.Halted) is { } halted)
                {
                    throw new CommandFailed(
                        $"{node} runs as process {status.Pid}, but {halted.Address} does not: {halted.HaltReason ?? "it is halted."}");
                }

                if (status.Roles.All(role => role.Running))
                {
                    return $" runs as process {status.Pid}, incarnation {status.Incarnation}";
                }
            }
            catch (NodeSilent)
            {
                // It is starting still.
            }

            await Task.Delay(Pause).ConfigureAwait(false);
        }

        throw new CommandFailed(status is not null
            ? $"{node} runs as process {status.Pid}, but after {Durations.Format(StartLimit)} not all of its roles do: "
                + "they are reading their disks."
            : $"{node} runs but did not answer within {Durations.Format(StartLimit)}; its log is in {folder.NodeFolder(node)}.");
    }

    /// <summary>Waits until a node that was upgraded is a member of the cluster again.</summary>
    public async Task UntilUp(CommandContext c, string node, CancellationToken stopped)
    {
        c.Progress($"{node} joins the cluster");
        for (var end = DateTimeOffset.Now + StartLimit; DateTimeOffset.Now < end; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            try
            {
                if ((await client.Status(node, stopped).ConfigureAwait(false)).ClusterStatus == "Up")
                {
                    return;
                }
            }
            catch (NodeSilent) when (supervisor[node].Life is NodeLife.Failed or NodeLife.Stopped)
            {
                throw new CommandFailed(whyNotStarted(supervisor[node]));
            }
            catch (NodeSilent)
            {
                // It is busy; the next look asks again.
            }
        }

        throw new CommandFailed(
            $"{node} runs the new program, but is not up after {Durations.Format(StartLimit)}: cluster status shows who reaches whom.");
    }
}
