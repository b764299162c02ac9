using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>Takes the inspector's snapshots of all nodes, between two steps. Each has the news since the last one.</summary>
internal sealed class NodeSampler(SimulatedCluster cluster)
{
    private readonly Dictionary<(string Node, int Incarnation), long> _cursors = [];

    public (NodeFrame[] Nodes, List<JsonNode> Snapshots) Take()
    {
        var nodes = new List<NodeFrame>();
        var snapshots = new List<JsonNode>();
        foreach (var node in cluster.Nodes.OrderBy(node => node.Name, StringComparer.Ordinal))
        {
            var process = (node.Name, node.Incarnation);
            var snapshot = node.IsRunning ? node.Peek("GET", $"akka/snapshot?since={_cursors.GetValueOrDefault(process)}") : null;
            if (snapshot is not null)
            {
                _cursors[process] = (long)snapshot["news"]!["cursor"]!;
                snapshots.Add(snapshot);
            }

            nodes.Add(new NodeFrame(node.Name, node switch
            {
                { Process.IsDead: true } => NodeState.Down,
                { IsRunning: false } => NodeState.Paused,
                _ => snapshot is not null || (bool?)node.Peek("GET", "ready") == true ? NodeState.Running : NodeState.Starting,
            }));
        }

        return ([.. nodes], snapshots);
    }
}
