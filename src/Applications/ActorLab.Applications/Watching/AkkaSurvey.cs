using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.Applications;

/// <summary>Asks the nodes about their actor systems.</summary>
public sealed class AkkaSurvey(NodeSurvey survey, NodeClient client) : IAkkaSurvey
{
    public Task<T> Ask<T>(string? node, string question, CancellationToken stopped)
        where T : class => client.Read<T>(survey.Asked(node), $"akka/{question}", stopped);

    /// <summary>Asks every node. The answer is null for one that is down or silent.</summary>
    public Task<IReadOnlyList<(NodeInfo Node, T? Answer)>> Poll<T>(string question, CancellationToken stopped)
        where T : class => survey.AskAll((node, token) => client.Read<T>(node, $"akka/{question}", token), stopped);

    public async Task<List<(string Node, T Answer)>> AskAll<T>(OutputWriter c, string question, CancellationToken stopped)
        where T : class
    {
        var all = await Poll<T>(question, stopped).ConfigureAwait(false);
        var silent = all.Where(one => one.Answer is null).Select(one => one.Node.Name).ToList();
        if (silent.Count == all.Count)
        {
            throw NoAnswer(all.Select(one => one.Node));
        }

        if (silent.Count > 0)
        {
            c.Line($"No answer from {string.Join(", ", silent)}.", Tone.Warn);
        }

        return [.. all.Where(one => one.Answer is not null).Select(one => (one.Node.Name, one.Answer!))];
    }

    /// <summary>The members as the named node sees them, or else as the best-connected node does.</summary>
    public Task<NodeStatus> ViewOf(string? node, CancellationToken stopped) =>
        node is null ? WidestView(stopped) : client.Status(survey.Asked(node), stopped);

    /// <summary>The node that reaches most members: one that has just started may know nobody yet.</summary>
    private async Task<NodeStatus> WidestView(CancellationToken stopped)
    {
        var all = await survey.Statuses(stopped).ConfigureAwait(false);
        return all.Select(one => one.Answer).OfType<NodeStatus>().MaxBy(status => status.Members.Count(member => member.Reachable))
            ?? throw NoAnswer(all.Select(one => one.Node));
    }

    private static CommandFailed NoAnswer(IEnumerable<NodeInfo> nodes) =>
        IAkkaSurvey.NoAnswer(nodes.Where(node => node.Life == NodeLife.Running).Select(node => node.Name));
}
