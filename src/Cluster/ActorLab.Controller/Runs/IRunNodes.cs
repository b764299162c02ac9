using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>All that the runner knows of nodes, whatever they run.</summary>
public interface IRunNodes : IFaultTarget
{
    Set<NodeId> Ids { get; }

    /// <summary>Starts what is tested, afresh. The faults of time 0 are in force, so its very first messages meet them.</summary>
    /// <exception cref="Console.CommandFailed">It does not start.</exception>
    Task Begin(CancellationToken stopped);

    /// <exception cref="NodeSilent">The node did not answer.</exception>
    Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped);

    /// <summary>Whether a node says that it can work; null while its process does not answer.</summary>
    Task<bool?> IsReady(NodeId node, CancellationToken stopped);

    /// <summary>What shows whether faults bite. Of a node that does not answer within the limit, the last counts stand.</summary>
    Task<NodeFacts> Look(TimeSpan limit, CancellationToken stopped);

    /// <summary>What this kind of node knows beside the clients' history, so far. Times are microseconds since the Unix epoch.</summary>
    Task<Seq<RunFinding>> Judge(CancellationToken stopped);
}

/// <summary>The nodes at one moment.</summary>
/// <param name="Running">Neither down nor paused.</param>
/// <param name="Leader">Null if there is none, or the algorithm has none.</param>
/// <param name="Hits">The messages struck so far, by the id of the link rule; those lost in cuts under <see cref="Cuts"/>.</param>
public sealed record NodeFacts(Set<NodeId> Running, NodeId? Leader, Map<string, long> Hits)
{
    public const string Cuts = "";

    /// <summary>The key in <see cref="Hits"/> for the nodes that deployments have started or stopped.</summary>
    public const string Deployed = "deployed";

    /// <summary>The key for the connections and packets that the faults of Redis have met.</summary>
    public const string OfRedis = "redis";

    /// <summary>The key for the connections of a node that were reset.</summary>
    public static string ResetsOf(NodeId node) => $"resets {node}";

    public static string OfPlugin(PluginTrouble trouble) => $"plugin {trouble}";

    /// <summary>The key in <see cref="Hits"/> for the calls to a node's journal that were struck.</summary>
    public static string JournalOf(NodeId node) => $"journal {node}";

    /// <summary>The key for the requests and connections that a fault of a service has met.</summary>
    public static string ServiceAt(string host) => $"service {host}";

    public static string OfDatabase(DatabaseTrouble trouble) => $"database {trouble}";

    /// <summary>The key in <see cref="Hits"/> for the kills that met a write.</summary>
    public static string KillsOf(NodeId node) => $"kills {node}";

    /// <summary>For nodes whose messages cannot be counted: the links over which their receivers hear nothing.</summary>
    public Set<Link> Unheard { get; init; }
}
