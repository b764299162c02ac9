using System.Net;
using System.Net.Sockets;

namespace ActorLab.Seeded;

/// <summary>A UDP socket. Each datagram has its own latency, so they overtake each other. A cut or a full buffer loses them.</summary>
public sealed class UdpSocket(SimulatedNetwork network, SimulatedProcess owner, AddressFamily family)
    : SimulatedSocket(network, owner, family)
{
    private const int MaxBytes = 65_507;

    private readonly Queue<(byte[] Bytes, IPEndPoint From)> _inbox = new();
    private int _buffered;

    public override SocketType Type => SocketType.Dgram;

    public override bool IsReadable => _inbox.Count > 0 || IsClosed || HasError;

    public override bool IsWritable => true;

    /// <summary>Only sets the peer, from which alone it receives from now on.</summary>
    public override void Connect(IPEndPoint to)
    {
        Remote = IsAny(to.Address) ? new IPEndPoint(IPAddress.Loopback, to.Port) : to;
        Local = new IPEndPoint(SourceFor(Remote.Address), Local?.Port ?? Host.FreePort());
    }

    public override SocketError Send(ReadOnlySpan<byte> bytes, out int count)
    {
        count = 0;
        return Remote is null ? SocketError.DestinationAddressRequired : SendTo(bytes, Remote, out count);
    }

    public SocketError SendTo(ReadOnlySpan<byte> bytes, IPEndPoint to, out int count)
    {
        if (to.Address.IsIPv6Multicast || to.Address.GetAddressBytes() is [>= 224, _, _, _])
        {
            throw World.Escape("sends a datagram to many hosts");
        }

        count = 0;
        var error = IsClosed ? SocketError.OperationAborted : bytes.Length > MaxBytes ? SocketError.MessageSize : TakeError();
        if (error == SocketError.Success)
        {
            count = bytes.Length;
            Local ??= new IPEndPoint(Family == AddressFamily.InterNetwork ? IPAddress.Any : IPAddress.IPv6Any, Host.FreePort());
            World.Log.Mix(bytes);
            Transmit(bytes.ToArray(), IsAny(to.Address) ? new IPEndPoint(IPAddress.Loopback, to.Port) : to);
        }

        return error;
    }

    public override SocketError Receive(Span<byte> into, bool peeks, out int count) => ReceiveFrom(into, peeks, out count, out _);

    /// <summary>What does not fit into the buffer is lost.</summary>
    public SocketError ReceiveFrom(Span<byte> into, bool peeks, out int count, out IPEndPoint? from)
    {
        count = 0;
        from = null;
        if (IsClosed || HasError || !_inbox.TryPeek(out var first))
        {
            return IsClosed ? SocketError.OperationAborted : HasError ? TakeError() : SocketError.WouldBlock;
        }

        count = Math.Min(first.Bytes.Length, into.Length);
        from = first.From;
        first.Bytes.AsSpan(0, count).CopyTo(into);
        if (!peeks)
        {
            _buffered -= _inbox.Dequeue().Bytes.Length;
            Available = _inbox.TryPeek(out var next) ? next.Bytes.Length : 0;
        }

        return SocketError.Success;
    }

    public override SocketError Shutdown(SocketShutdown how) => Remote is null ? SocketError.NotConnected : SocketError.Success;

    public override void Close(bool isAbortive)
    {
        if (!IsClosed && !World.IsOver)
        {
            IsClosed = true;
            Host.Sockets.Remove(this);
            Changed();
        }
    }

    protected override bool KeepsPortFrom(SimulatedSocket other) =>
        Option(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress) == 0
        || other.Option(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress) == 0;

    /// <summary>On one host, a datagram has arrived when its call returns.</summary>
    private void Transmit(byte[] bytes, IPEndPoint to)
    {
        if (Network.HostAt(to.Address, Host) is not { } target)
        {
            Network.NoteAttempt(Host, to);
            return;
        }

        var datagram = new Datagram(this, bytes, new IPEndPoint(SourceFor(to.Address), Local!.Port), target, to);
        var route = Network.RouteOf(Host.Name, target.Name);
        if (target == Host)
        {
            datagram.Happen();
        }
        else if (route.IsCut)
        {
            route.Stalled++;
        }
        else
        {
            World.Schedule(Network.Latency(Host, target) + (route.Delay?.Invoke() ?? TimeSpan.Zero), datagram);
        }
    }

    private void Arrive(byte[] bytes, IPEndPoint from)
    {
        if (_buffered + bytes.Length <= Option(SocketOptionLevel.Socket, SocketOptionName.ReceiveBuffer))
        {
            _buffered += bytes.Length;
            _inbox.Enqueue((bytes, from));
            Available = _inbox.Peek().Bytes.Length;
            Changed();
        }
    }

    private sealed class Datagram(UdpSocket sender, byte[] bytes, IPEndPoint from, Host target, IPEndPoint to) : IKernelEvent
    {
        public void Happen()
        {
            if (!target.IsDown && target.Sockets.OfType<UdpSocket>().LastOrDefault(Takes) is { } receiver)
            {
                receiver.Arrive(bytes, from);
            }
            else if (to.Equals(sender.Remote) && !sender.Network.RouteOf(target.Name, sender.Host.Name).IsCut)
            {
                // Linux tells only a connected socket that nothing listens.
                sender.Error = SocketError.ConnectionRefused;
                sender.Changed();
            }
        }

        private bool Takes(UdpSocket socket) =>
            socket.Local?.Port == to.Port && socket.Hears(socket.Local.Address, to.Address) && socket.Remote?.Equals(from) != false;
    }
}
