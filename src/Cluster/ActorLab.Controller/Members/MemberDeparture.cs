using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>
/// How a node goes from the Akka cluster. A node that has left, or hears that it was declared gone, ends its actor system, and its process
/// with it: that is Akka's way, and its peers would not listen to it any more.
/// </summary>
public sealed class MemberDeparture(Supervisor supervisor, NodeSurvey survey, NodeClient client)
{
    private static readonly TimeSpan LeaveLimit = TimeSpan.FromSeconds(20);

    /// <summary>From the word of one node until another one has heard it and stopped.</summary>
    private static readonly TimeSpan DownLimit = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Ends when the process has.</summary>
    public async Task Leave(CommandContext c, string node, CancellationToken stopped)
    {
        survey.RequireRunning(node);
        if ((await client.Status(node, stopped).ConfigureAwait(false)).ClusterStatus is "Removed" or "Joining")
        {
            throw new CommandFailed($"{node} is not in the Akka cluster, and cannot leave it: cluster show has the members.");
        }

        var end = await supervisor.LetEnd(node, () => client.Leave(node, stopped)).ConfigureAwait(false);
        if (!await Ends(end, LeaveLimit, stopped).ConfigureAwait(false))
        {
            var others = (await survey.Statuses(stopped).ConfigureAwait(false))
                .Where(other => other.Node.Name != node).SelectMany(other => other.Answer?.Members ?? []).ToList();
            if (others.Count > 0 && others.TrueForAll(member => member.Node != node))
            {
                throw new CommandFailed($"{node} is no longer a member, but its process goes on: node stop {node} ends it.");
            }

            throw new CommandFailed(
                $"{node} did not leave within {Durations.Format(LeaveLimit)}: it can when all other members reach each other, see cluster status. "
                + "It will leave then, and its process will exit.");
        }

        if (!await Forgotten(node, stopped).ConfigureAwait(false))
        {
            throw new CommandFailed($"The process of {node} ended, but other nodes still count it among the members: see cluster show.");
        }

        c.Line(Cell.Strong(node), $" left the Akka cluster, and its process ended; node start {node} brings it back");
    }

    /// <summary>Ends when another node has taken it, and the process has ended or seems not to hear of it.</summary>
    public async Task Down(CommandContext c, string node, CancellationToken stopped)
    {
        var others = (await survey.Statuses(stopped).ConfigureAwait(false)).Select(status => status.Answer).OfType<NodeStatus>()
            .Where(status => status.Node != node).ToList();
        if (others.Count == 0)
        {
            throw new CommandFailed($"No other node is running to mark {node} as down.");
        }

        var asked = others.Where(status => Has(status, node)).MaxBy(status => status.Members.Count(member => member.Reachable))?.Node
            ?? throw new CommandFailed($"{node} is not in the Akka cluster: cluster show has the members.");
        await Down(c, asked, node, stopped).ConfigureAwait(false);
    }

    /// <inheritdoc cref="Down(CommandContext, string, CancellationToken)"/>
    public async Task Down(CommandContext c, string asked, string node, CancellationToken stopped)
    {
        var runs = supervisor[node].Life is NodeLife.Running or NodeLife.Paused;
        var end = Task.CompletedTask;
        if (runs)
        {
            end = await supervisor.LetEnd(node, () => client.Down(asked, node, stopped)).ConfigureAwait(false);
        }
        else
        {
            await client.Down(asked, node, stopped).ConfigureAwait(false);
        }

        await Taken(asked, node, stopped).ConfigureAwait(false);
        c.Line(Cell.Strong(node), !runs ? $" was marked as down by {asked}; node start {node} brings it back"
            : await Ends(end, DownLimit, stopped).ConfigureAwait(false)
                ? $" was marked as down by {asked}, and its process ended; node start {node} brings it back"
            : $" was marked as down by {asked}. Its process does not know and is still running, but the others ignore it: node restart {node} brings it back");
    }

    /// <exception cref="CommandFailed">The node that was asked still counts on the other one.</exception>
    private async Task Taken(string asked, string node, CancellationToken stopped)
    {
        for (var deadline = DateTimeOffset.Now + DownLimit; Has(await client.Status(asked, stopped).ConfigureAwait(false), node);)
        {
            if (DateTimeOffset.Now > deadline)
            {
                throw new CommandFailed($"{asked} was asked to mark {node} as down, and has not done so within {Durations.Format(DownLimit)}: see cluster show.");
            }

            await Task.Delay(Pause, stopped).ConfigureAwait(false);
        }
    }

    /// <summary>Whether it is in no other node's list of members, soon.</summary>
    private async Task<bool> Forgotten(string node, CancellationToken stopped)
    {
        for (var deadline = DateTimeOffset.Now + DownLimit; DateTimeOffset.Now < deadline; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            var statuses = await survey.Statuses(stopped).ConfigureAwait(false);
            if (statuses.All(status => status.Answer?.Members.Any(member => member.Node == node) != true))
            {
                return true;
            }
        }

        return false;
    }

    private static bool Has(NodeStatus status, string node) => status.Members.Any(member => member.Node == node && member.Status is not ("Down" or "Removed"));

    private static async Task<bool> Ends(Task end, TimeSpan limit, CancellationToken stopped)
    {
        await end.WaitAsync(limit, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stopped.ThrowIfCancellationRequested();
        return end.IsCompleted;
    }
}
