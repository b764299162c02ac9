using ActorLab.Agent;

namespace ActorLab.BrowserCluster;

/// <summary>One life of a node, as the plugins see it. Akka creates those by their type names, so they look it up.</summary>
internal sealed class NodeProcess(string name, Dictionary<Akka.Actor.Address, LoopTransport> listeners, SharedDatabase database)
    : LoopProcess
{
    public static NodeProcess Current => (NodeProcess)EventLoop.Current.Process;

    public string Name => name;

    /// <summary>The newest transport at each address of the cluster.</summary>
    public Dictionary<Akka.Actor.Address, LoopTransport> Listeners => listeners;

    public SharedDatabase Database => database;

    public PeerLinks Links { get; } = new(name, NodeAddresses.Ports, NodeAddresses.IsOfNode);

    public JournalFaults Journal { get; } = new() { Latency = () => SharedDatabase.Latency };

    public LoopTransport? Transport { get; set; }
}
