using System.Net.Sockets;

namespace ActorLab.Seeded;

// The ends of a connection that neither program has asked for.
public sealed partial class TcpSocket
{
    private TcpSocket? _peer;

    /// <summary>What is left of its connection after its host has vanished; null before.</summary>
    private HalfOpenConnection? _remains;

    /// <summary>When a packet last arrived, or the connection was made.</summary>
    public TimeSpan LastHeardAt { get; private set; }

    /// <summary>Whether it has a working connection to another host.</summary>
    public bool LeadsOutOfHost => _peer is { } peer && peer.Host != Host && !_isBroken && !IsClosed;

    /// <summary>Resets both ends at once, as a firewall or a load balancer does.</summary>
    public void ResetBothEnds()
    {
        Break(SocketError.ConnectionReset);
        if (_peer is { _remains: null } peer)
        {
            peer.Break(SocketError.ConnectionReset);
        }
    }

    /// <summary>From now on it sends nothing, not even when it is closed.</summary>
    public void Vanish()
    {
        _isBroken = true;
        _remains = new HalfOpenConnection(Network, _peer!, Host);
    }

    /// <summary>Ends the connection at this end. The next call gets the error.</summary>
    public void Break(SocketError error)
    {
        if (!_isBroken)
        {
            // If unread data is lost, the end must not look like an orderly one.
            _isAtEnd &= Available == 0;
            Error = _isAtEnd ? SocketError.Shutdown : error;
            _isBroken = true;
            Take(Available);
        }

        Changed();
    }
}
