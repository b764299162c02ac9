namespace ActorLab.Seeded;

/// <param name="Bytes">Null for the end of the connection.</param>
/// <param name="Label">What it carries, for a picture; null for nothing of interest.</param>
/// <param name="Due">When it arrives at the earliest.</param>
internal sealed record Packet(byte[]? Bytes, object? Label, TimeSpan Due);

/// <summary>One end of a connection of the <see cref="SimulatedTcp"/>.</summary>
internal sealed class Connection
{
    private readonly SimulatedTcp _network;
    private readonly Route _route;
    private readonly Queue<Packet> _outbound = new();
    private readonly Queue<Packet> _inbound = new();
    private readonly Action _transmit;
    private readonly Action _deliver;
    private Action<byte[]?>? _read;
    private bool _isClosed;

    public Connection(SimulatedTcp network, SimulatedProcess owner, SimulatedProcess other, Connection? peer = null)
    {
        _network = network;
        Owner = owner;
        _route = network.RouteOf(owner.Name, other.Name);
        _transmit = Transmit;
        _deliver = Deliver;
        Peer = peer ?? new Connection(network, other, owner, this);
        owner.Ended += (_, _) => Close();
    }

    public SimulatedProcess Owner { get; }

    public Connection Peer { get; }

    private World World => _network.World;

    /// <param name="read">Gets each packet in the owner's process, and null at the end.</param>
    public void Read(Action<byte[]?> read)
    {
        _read = read;
        World.Post(Owner, _deliver);
    }

    /// <returns>False if this end is closed.</returns>
    public bool Write(byte[] bytes, object? label)
    {
        if (_isClosed)
        {
            return false;
        }

        World.Log.Mix(bytes);
        if (_route.IsCut)
        {
            _route.Stalled++;
        }

        var delay = _route.Rule is null ? TimeSpan.Zero : _route.Rule();
        if (delay is not null)
        {
            Send(new Packet(bytes, label, World.Now + delay.Value + _network.Latency()));
        }

        return true;
    }

    public void Close()
    {
        if (!_isClosed)
        {
            _isClosed = true;
            Send(new Packet(null, null, World.Now + _network.Latency()));
        }
    }

    private void Send(Packet packet)
    {
        _outbound.Enqueue(packet);
        Observe(packet, hasArrived: false);
        if (_outbound.Count == 1)
        {
            World.After(packet.Due - World.Now, World.Driver, _transmit);
        }
    }

    /// <summary>The wire belongs to neither end, so it goes on when one is paused or dead.</summary>
    private void Transmit()
    {
        var wasEmpty = Peer._inbound.Count == 0;
        while (!_route.IsCut && _outbound.TryPeek(out var packet) && packet.Due <= World.Now)
        {
            Peer._inbound.Enqueue(_outbound.Dequeue());
        }

        if (wasEmpty && Peer._inbound.Count > 0)
        {
            World.Post(Peer.Owner, Peer._deliver);
        }

        if (_outbound.TryPeek(out var next))
        {
            World.After(_route.IsCut ? SimulatedTcp.Retransmit : next.Due - World.Now, World.Driver, _transmit);
        }
    }

    private void Deliver()
    {
        while (_read is not null && _inbound.TryDequeue(out var packet))
        {
            if (!_isClosed)
            {
                Peer.Observe(packet, hasArrived: true);
                _isClosed = packet.Bytes is null;
                _read(packet.Bytes);
            }
        }
    }

    private void Observe(Packet packet, bool hasArrived)
    {
        if (packet.Label is not null)
        {
            _network.Observer?.Invoke(this, packet, hasArrived);
        }
    }
}
