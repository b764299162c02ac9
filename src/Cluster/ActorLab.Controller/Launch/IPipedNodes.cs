using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>
/// Nodes that have only their standard input and output. The lab's process carries their messages, so it answers in their place what
/// other nodes answer on their control ports.
/// </summary>
public interface IPipedNodes : IAsyncDisposable
{
    /// <summary>See <see cref="RemoteStart"/>.</summary>
    Task<INodeProcess> Start(string node, Action<int, long> ended);

    /// <summary>Whether its process runs and has said that it has started.</summary>
    bool IsReady(string node);

    /// <summary>See <see cref="NodeClient.Links"/>.</summary>
    IReadOnlyList<LinkStatus> Links(string node);

    /// <summary>See <see cref="NodeClient.LinkFaults"/>.</summary>
    LinkFaultStatus LinkFaults(string node);

    /// <summary>Puts a plan in force for all nodes, unless a newer one is.</summary>
    /// <returns>Its version.</returns>
    long Obey(FaultPlan plan);

    /// <inheritdoc cref="Obey(FaultPlan)"/>
    long Obey(ScenarioPlans plans);

    /// <summary>See <see cref="NodeClient.MoveTime"/>.</summary>
    Task<TimeView> MoveTime(string node, TimeCall call, CancellationToken stopped);
}
