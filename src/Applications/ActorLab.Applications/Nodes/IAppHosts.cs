using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>
/// The hosts of an application, real or simulated, with the spare ones. Faults of processes name a host here, and all others a place.
/// </summary>
internal interface IAppHosts : IRunNodes
{
    Application Application { get; }

    AgentReports Reports { get; }

    /// <summary>See <see cref="Agent.NodeAgent.MinSize"/>.</summary>
    int MinSize { get; }

    /// <summary>The servers outside the lab that the application has tried to reach so far.</summary>
    IEnumerable<string> ServersOutside { get; }

    /// <summary>Starts a host that is spare or retired.</summary>
    /// <param name="host">Its name.</param>
    /// <param name="isOlder">Whether it runs <see cref="Application.Older"/> from now on.</param>
    Task Launch(NodeId host, bool isOlder);

    /// <summary>Asks a host's process to end, and kills it after the grace. Only <see cref="Launch"/> starts it again.</summary>
    Task Retire(NodeId host, TimeSpan grace);

    /// <summary>Calls a route that answers at once, from a judge.</summary>
    NodeAnswer AskNow(NodeId host, NodeRequest request);

    /// <summary>Adds a clause to the run's story, if it has one.</summary>
    void Tell(string clause);
}

internal static class SilentNodes
{
    /// <summary>Like <see cref="IRunNodes.Ask"/>, but silence is an answer whose outcome is unknown.</summary>
    public static async Task<NodeAnswer> TryAsk(this IRunNodes nodes, NodeId node, NodeRequest request, CancellationToken stopped)
    {
        try
        {
            return await nodes.Ask(node, request, stopped).ConfigureAwait(false);
        }
        catch (NodeSilent e)
        {
            return NodeAnswer.Silent(node.Name, e);
        }
    }
}
