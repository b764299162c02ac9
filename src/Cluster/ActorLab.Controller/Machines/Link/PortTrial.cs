using System.Net;
using System.Net.Sockets;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>One machine's part in the firewall check: it stands in for its nodes on their ports, and calls those of the others.</summary>
internal sealed class PortTrial(IPAddress address) : IDisposable
{
    private readonly List<Socket> _open = [];

    /// <summary>Listens on these ports and no others.</summary>
    public bool Open(int[] ports)
    {
        lock (_open)
        {
            _open.ForEach(socket => socket.Dispose());
            _open.Clear();
            foreach (var port in Limited(ports))
            {
                _open.Add(MachineNetwork.Listen(new IPEndPoint(address, port)));
            }

            return true;
        }
    }

    /// <summary>Whether each endpoint accepts a connection from here.</summary>
    public Task<bool[]> Reach(string[] endpoints) => Task.WhenAll(Limited(endpoints).Select(async endpoint =>
        await MachineNetwork.Probe(address, IPEndPoint.Parse(endpoint)).ConfigureAwait(false) == SocketError.Success));

    public void Dispose() => Open([]);

    private static T[] Limited<T>(T[] items) =>
        items.Length <= MachineNetwork.MaxNodes ? items : throw new BadInput($"A lab has at most {MachineNetwork.MaxNodes} nodes.");
}
