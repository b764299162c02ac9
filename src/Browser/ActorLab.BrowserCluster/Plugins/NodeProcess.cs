using ActorLab.Agent;

namespace ActorLab.BrowserCluster;

/// <summary>One life of a node, as the plugins see it. Akka creates those by their type names, so they look it up.</summary>
public sealed class NodeProcess(string name, LoopNetwork network, RunStores stores) : LoopProcess
{
    public static NodeProcess Current => (NodeProcess)EventLoop.Current.Process;

    public string Name => name;

    /// <summary>Where its remoting listens. A program may choose that itself.</summary>
    public (string Host, int Port) Endpoint { get; set; } = (name, NodeAddresses.Ports[name]);

    public LoopNetwork Network => network;

    public RunStores Stores => stores;

    public PeerLinks Links { get; } = new(name, NodeAddresses.Ports, network.IsOfNode) { LabPortOf = network.LabPortOf };

    public JournalFaults Journal { get; } = new() { Latency = () => SharedDatabase.Latency };

    public LoopTransport? Transport { get; set; }
}
