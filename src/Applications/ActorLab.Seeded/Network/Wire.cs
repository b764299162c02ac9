namespace ActorLab.Seeded;

/// <summary>
/// One direction of a connection. Its packets stay in order, and wait while the route is cut or the receiver has no room. It belongs to
/// neither process, so it goes on when one is paused or dead.
/// </summary>
internal sealed class Wire(SimulatedNetwork network, TcpSocket from, TcpSocket to) : IKernelEvent
{
    private const int MaxWritesBeforeTls = 2;

    /// <summary>How often a packet is sent again while its route is cut.</summary>
    private static readonly TimeSpan Retransmit = TimeSpan.FromMilliseconds(200);

    private readonly Queue<(Packet Packet, TimeSpan Due)> _packets = new();
    private readonly Route _route = network.RouteOf(from.Host.Name, to.Host.Name);
    private bool _isScheduled;
    private bool _isTls;
    private int _writes;

    /// <summary>The bytes that have not arrived yet. They fill the sender's buffer.</summary>
    public int Unsent { get; private set; }

    public void Write(ReadOnlySpan<byte> bytes)
    {
        // OpenSSL's random bytes are real, so what it sends differs from run to run. A protocol may negotiate before it.
        _isTls |= _writes++ <= MaxWritesBeforeTls && bytes is [0x16, 0x03, ..];
        network.World.Log.Mix(_isTls ? [] : bytes);
        var first = network.Split(bytes.Length);
        var due = Due();
        Send(new Packet(PacketKind.Data, bytes[..first].ToArray()), due);
        if (first < bytes.Length)
        {
            Send(new Packet(PacketKind.Data, bytes[first..].ToArray()), due + network.Latency(from.Host, to.Host));
        }
    }

    public void End() => Send(new Packet(PacketKind.End, default), Due());

    /// <summary>A reset does not wait for room, so what is stuck before it is lost.</summary>
    public void Reset()
    {
        if (to.Room == 0)
        {
            _packets.Clear();
            Unsent = 0;
        }

        Send(new Packet(PacketKind.Reset, default), Due());
    }

    /// <summary>The receiver has made room.</summary>
    public void Resume()
    {
        if (!_isScheduled && _packets.TryPeek(out var next))
        {
            _isScheduled = true;
            var wait = _route.IsCut ? Retransmit : next.Due - network.World.Now;
            network.World.Schedule(wait > TimeSpan.Zero ? wait : TimeSpan.Zero, this);
        }
    }

    public void Happen()
    {
        _isScheduled = false;
        while (!_route.IsCut && _packets.TryPeek(out var next) && next.Due <= network.World.Now)
        {
            if (next.Packet.Kind == PacketKind.Data && to.Room == 0 && !_packets.Any(one => one.Packet.Kind == PacketKind.Reset))
            {
                from.Changed();
                return;
            }

            _packets.Dequeue();
            Unsent -= next.Packet.Bytes.Length;
            if (!network.TryReset(from, to.Host))
            {
                to.Arrive(next.Packet);
            }
        }

        from.Changed();
        Resume();
    }

    private TimeSpan Due()
    {
        _route.Stalled += _route.IsCut ? 1 : 0;
        return network.World.Now + network.Latency(from.Host, to.Host) + (_route.Delay?.Invoke() ?? TimeSpan.Zero);
    }

    private void Send(Packet packet, TimeSpan due)
    {
        _packets.Enqueue((packet, due));
        Unsent += packet.Bytes.Length;
        Resume();
    }
}

public enum PacketKind
{
    Data,
    End,
    Reset,
}

public readonly record struct Packet(PacketKind Kind, ReadOnlyMemory<byte> Bytes);
