using System.Collections.Concurrent;
using System.Net;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Who waits at an address of this machine.</summary>
internal enum Listener
{
    /// <summary>A process of the application, now or earlier. It may have been killed.</summary>
    Application,
    Nobody,
    Stranger,
}

/// <summary>The sockets at which an application's processes can be reached. Safe for any thread.</summary>
internal sealed class OwnSockets
{
    /// <summary>Linux lists a socket only after its call has gone on, so the latest ones are kept whether they are listed or not.</summary>
    private const int MaxRecent = 10_000;

    private readonly ConcurrentDictionary<int, bool> _ports = [];
    private readonly Lock _gate = new();
    private HashSet<string> _recent = [];
    private HashSet<string> _older = [];

    /// <param name="socket">An inode, or the abstract name of a Unix socket.</param>
    public void Add(string socket)
    {
        lock (_gate)
        {
            if (_recent.Add(socket) && _recent.Count > MaxRecent)
            {
                var open = LocalSockets.Waiting("TCP").Concat(LocalSockets.Waiting("UDP")).Select(one => one.Inode);
                _older = [.. _recent, .. open.Where(_older.Contains), .. _older.Where(one => one.StartsWith('@')).Take(MaxRecent)];
                _recent = [];
            }
        }
    }

    public void AddPort(int port) => _ports[port] = true;

    public bool Has(string socket)
    {
        lock (_gate)
        {
            return _recent.Contains(socket) || _older.Contains(socket);
        }
    }

    public bool HasHad(int port) => _ports.ContainsKey(port);

    /// <param name="target">An address of this machine.</param>
    /// <param name="protocol">See <see cref="AddressCalls.ProtocolOf"/>.</param>
    public Listener At(IPEndPoint target, string protocol)
    {
        var receivers = LocalSockets.ReceiversAt(target, protocol);
        if (!receivers.TrueForAll(Has))
        {
            return Listener.Stranger;
        }

        if (receivers.Count > 0)
        {
            AddPort(target.Port);
        }

        return HasHad(target.Port) ? Listener.Application : Listener.Nobody;
    }
}
