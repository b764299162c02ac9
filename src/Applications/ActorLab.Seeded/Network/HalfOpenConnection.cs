using System.Net.Sockets;

namespace ActorLab.Seeded;

/// <summary>
/// What Linux does with a connection whose other host has vanished. Nothing tells it so, until it sends data or a keep-alive probe. A host
/// that is back answers either with a reset. If none answers, the connection times out.
/// </summary>
internal sealed class HalfOpenConnection
{
    /// <summary>The default of <c>tcp_retries2</c>. With these time-outs, it amounts to about 15 minutes.</summary>
    private const int MaxRetransmissions = 15;

    private static readonly TimeSpan FirstTimeout = TimeSpan.FromMilliseconds(200), MaxTimeout = TimeSpan.FromMinutes(2);

    private readonly SimulatedNetwork _network;
    private readonly TcpSocket _survivor;
    private readonly Host _vanished;
    private bool _hasUnacknowledgedData;

    public HalfOpenConnection(SimulatedNetwork network, TcpSocket survivor, Host vanished)
    {
        _network = network;
        _survivor = survivor;
        _vanished = vanished;
        if (survivor.Option(SocketOptionLevel.Socket, SocketOptionName.KeepAlive) != 0)
        {
            var idle = network.World.Now - survivor.LastHeardAt;
            After(SecondsOf(SocketOptionName.TcpKeepAliveTime) - idle, () => Probe(unanswered: 0));
        }
    }

    /// <summary>Call it for each packet of the survivor that reaches the place of the vanished host.</summary>
    public void Swallow()
    {
        if (!_hasUnacknowledgedData)
        {
            _hasUnacknowledgedData = true;
            Retransmit(done: 0, FirstTimeout);
        }
    }

    private void Retransmit(int done, TimeSpan timeout)
    {
        if (done > MaxRetransmissions)
        {
            _survivor.Break(SocketError.TimedOut);
        }
        else if (!TryGetReset())
        {
            After(timeout, () => Retransmit(done + 1, 2 * timeout < MaxTimeout ? 2 * timeout : MaxTimeout));
        }
    }

    private void Probe(int unanswered)
    {
        // Linux sends no probes while data waits for its acknowledgement.
        if (_hasUnacknowledgedData)
        {
            return;
        }

        if (unanswered >= _survivor.Option(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount))
        {
            _survivor.Break(SocketError.TimedOut);
        }
        else if (!TryGetReset())
        {
            After(SecondsOf(SocketOptionName.TcpKeepAliveInterval), () => Probe(unanswered + 1));
        }
    }

    /// <returns>Whether the host is back and in reach, so that its reset is on the way.</returns>
    private bool TryGetReset()
    {
        if (_vanished.IsGone || _network.IsCutBetween(_survivor.Host, _vanished))
        {
            return false;
        }

        After(_network.Latency(_vanished, _survivor.Host), () => _survivor.Break(SocketError.ConnectionReset));
        return true;
    }

    private TimeSpan SecondsOf(SocketOptionName name) => TimeSpan.FromSeconds(_survivor.Option(SocketOptionLevel.Tcp, name));

    private void After(TimeSpan delay, Action work) =>
        _network.World.Schedule(delay > TimeSpan.Zero ? delay : TimeSpan.Zero, new Due(work));

    private sealed class Due(Action work) : IKernelEvent
    {
        public void Happen() => work();
    }
}
