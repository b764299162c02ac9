using System.Net;
using System.Net.Sockets;

namespace ActorLab.Seeded;

// Binding, listening and the handshake. As in a kernel, a listener's connections are made without its process, even during a pause.
internal sealed partial class TcpSocket
{
    /// <summary>Linux tries again after 1, 2, 4 and so on seconds, and gives up after 127.</summary>
    private const int MaxAttempts = 7;

    private readonly Queue<TcpSocket> _backlog = new();
    private SocketError _error;

    public bool IsListening { get; private set; }

    public bool IsConnecting { get; private set; }

    public static bool IsAny(IPAddress address) => address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);

    public SocketError Bind(IPEndPoint point)
    {
        var rivals = Host.Sockets.Where(other => other.Local?.Port == point.Port && other.Remote is null);
        var error = Local is not null ? SocketError.InvalidArgument
            : _network.HostAt(point.Address, Host) != Host ? SocketError.AddressNotAvailable
            : rivals.Any(other => other.Hears(other.Local!.Address, point.Address) || Hears(point.Address, other.Local.Address))
                ? SocketError.AddressAlreadyInUse
            : SocketError.Success;
        if (error == SocketError.Success)
        {
            Local = new IPEndPoint(point.Address, point.Port == 0 ? Host.FreePort() : point.Port);
        }

        return error;
    }

    public void Listen()
    {
        Local ??= new IPEndPoint(IPAddress.Any, Host.FreePort());
        Host.ServedPorts.Add(Local.Port);
        IsListening = true;
    }

    /// <returns>Null if no connection waits.</returns>
    public TcpSocket? Accept() => _backlog.TryDequeue(out var accepted) ? accepted : null;

    /// <summary>Begins the handshake. <see cref="ConnectResult"/> says what became of it.</summary>
    public void Connect(IPEndPoint to)
    {
        to = _network.DestinationOf(Host, IsAny(to.Address) ? new IPEndPoint(IPAddress.Loopback, to.Port) : to);
        var target = _network.HostAt(to.Address, Host);
        _network.NoteAttempt(Host, to);
        _error = SocketError.Success;
        IsConnecting = true;
        var delay = target is null ? null : _network.RouteOf(Host.Name, target.Name).Delay?.Invoke();
        World.Schedule((2 * _network.Latency(Host, target)) + (delay ?? TimeSpan.Zero), new Handshake(this, to, target));
    }

    public SocketError ConnectResult() => IsClosed ? SocketError.OperationAborted
        : IsConnecting ? SocketError.WouldBlock
        : Remote is null ? TakeError()
        : SocketError.Success;

    private SocketError TakeError()
    {
        var error = _error;
        _error = SocketError.Success;
        return error;
    }

    /// <summary>Whether this socket, if it is bound to one address, gets what is sent to another.</summary>
    private bool Hears(IPAddress bound, IPAddress target) => bound.Equals(target)
        || (IsAny(bound) && bound.AddressFamily == target.AddressFamily)
        || (bound.Equals(IPAddress.IPv6Any) && Option(SocketOptionLevel.IPv6, SocketOptionName.IPv6Only) == 0);

    private void Establish(TcpSocket listener, IPEndPoint to)
    {
        var source = Local is { } bound && !IsAny(bound.Address) ? bound.Address
            : IPAddress.IsLoopback(to.Address) ? to.Address
            : Host.Address;
        Local = new IPEndPoint(source, Local?.Port ?? Host.FreePort());
        Remote = to;
        var peer = new TcpSocket(_network, listener.Owner, listener.Family) { Local = to, Remote = Local };
        foreach (var (key, value) in listener._options)
        {
            peer._options[key] = value;
        }

        peer._inbound = _outbound = new Wire(_network, this, peer);
        peer._outbound = _inbound = new Wire(_network, peer, this);
        listener._backlog.Enqueue(peer);
        listener.Changed();
    }

    /// <summary>One attempt to connect, with its repeats. Its target is null outside the simulation.</summary>
    private sealed class Handshake(TcpSocket client, IPEndPoint to, Host? target) : IKernelEvent
    {
        private int _attempts;

        public void Happen()
        {
            if (client.IsClosed || _attempts == MaxAttempts)
            {
                Finish(SocketError.TimedOut);
            }
            else if (target is not null && (RouteOf(client.Host, target).IsCut || RouteOf(target, client.Host).IsCut))
            {
                RouteOf(client.Host, target).Stalled++;
                client.World.Schedule(TimeSpan.FromSeconds(1 << _attempts++), this);
            }
            else if (target is { IsDown: false } && target.Sockets.Find(Listens) is { } listener)
            {
                client.Establish(listener, to);
                Finish(SocketError.Success);
            }
            else
            {
                target?.Refused += target.IsDown ? 1 : 0;
                Finish(SocketError.ConnectionRefused);
            }
        }

        private Route RouteOf(Host from, Host other) => client._network.RouteOf(from.Name, other.Name);

        private bool Listens(TcpSocket socket) =>
            socket.IsListening && socket.Local!.Port == to.Port && socket.Hears(socket.Local.Address, to.Address);

        private void Finish(SocketError result)
        {
            client._error = result;
            client.IsConnecting = false;
            client.Changed();
        }
    }
}
