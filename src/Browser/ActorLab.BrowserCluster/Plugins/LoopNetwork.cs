using Akka.Actor;

namespace ActorLab.BrowserCluster;

/// <summary>Which node listens where. All nodes are on one machine, so a port is enough to tell them apart.</summary>
public sealed class LoopNetwork
{
    private readonly Dictionary<string, Address> _addresses = [];
    private readonly Dictionary<int, string> _owners = [];

    /// <summary>The transport that is open at each port.</summary>
    public Dictionary<int, LoopTransport> Listeners { get; } = [];

    /// <summary>A node that has ended keeps its address, because the others still speak of it.</summary>
    public void Register(string node, Address address)
    {
        _addresses[node] = address.WithProtocol("akka.tcp");
        _owners[address.Port!.Value] = node;
    }

    /// <summary>For a node that has not listened yet, the address that the lab would give it.</summary>
    public Address AddressOf(string node) =>
        _addresses.GetValueOrDefault(node) ?? NodeAddresses.Of(node, _addresses.Values.FirstOrDefault()?.System ?? "");

    public string NameOf(Address address) => _owners.GetValueOrDefault(address.Port ?? 0) ?? NodeAddresses.NameOf(address);

    public bool IsOfNode(string? host, int? port) => NodeAddresses.IsOfNode(host, port) || _owners.ContainsKey(port ?? 0);

    /// <summary>Faults know a node by the port that the lab would give it, also if its program has chosen another.</summary>
    public int? LabPortOf(int? port) => _owners.TryGetValue(port ?? 0, out var node) ? NodeAddresses.Ports[node] : port;
}
