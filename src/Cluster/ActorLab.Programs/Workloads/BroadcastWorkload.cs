using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>A set in other words, whose nodes are told their neighbours first.</summary>
public sealed class BroadcastWorkload(WorkloadOptions options) : SetWorkload(options, "broadcast", "message", "messages")
{
    private readonly JsonObject _topology = Topologies.Of(options.Topology, options.Nodes);

    public override string Promise => "Every acknowledged message reaches every node, and stays there.";

    protected override bool TrustsErrors => true;

    public override JsonObject SetUpFor(NodeId node)
    {
        lock (Gate)
        {
            return new() { ["type"] = "topology", ["topology"] = _topology.DeepClone() };
        }
    }

    protected override bool IsHarmless(string function) => function == "read";
}
