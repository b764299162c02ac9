using System.Net;
using System.Net.Sockets;

namespace ActorLab.Seeded;

// Listening and the handshake. As in a kernel, a listener's connections are made without its process, even during a pause.
public sealed partial class TcpSocket
{
    /// <summary>Linux tries again after 1, 2, 4 and so on seconds, and gives up after 127.</summary>
    private const int MaxAttempts = 7;

    private readonly Queue<TcpSocket> _backlog = new();

    public void Listen()
    {
        Local ??= new IPEndPoint(IPAddress.Any, Host.FreePort());
        Host.ServedPorts.Add(Local.Port);
        IsListening = true;
    }

    /// <returns>Null if no connection waits.</returns>
    public TcpSocket? Accept() => _backlog.TryDequeue(out var accepted) ? accepted : null;

    public override void Connect(IPEndPoint to)
    {
        to = Network.DestinationOf(Host, IsAny(to.Address) ? new IPEndPoint(IPAddress.Loopback, to.Port) : to);
        var target = Network.HostAt(to.Address, Host);
        Network.NoteAttempt(Host, to);
        Error = SocketError.Success;
        IsConnecting = true;
        var delay = target is null ? null : Network.RouteOf(Host.Name, target.Name).Delay?.Invoke();
        World.Schedule((2 * Network.Latency(Host, target)) + (delay ?? TimeSpan.Zero), new Handshake(this, to, target));
    }

    private void Establish(TcpSocket listener, IPEndPoint to)
    {
        Local = new IPEndPoint(SourceFor(to.Address), Local?.Port ?? Host.FreePort());
        Remote = to;
        var peer = new TcpSocket(Network, listener.Owner, listener.Family) { Local = to, Remote = Local };
        peer.CopyOptionsOf(listener);
        peer._peer = this;
        _peer = peer;
        peer.LastHeardAt = LastHeardAt = World.Now;
        peer._inbound = _outbound = new Wire(Network, this, peer);
        peer._outbound = _inbound = new Wire(Network, peer, this);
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
            else if (target is not null && (target.IsGone || client.Network.IsCutBetween(client.Host, target)))
            {
                client.Network.RouteOf(client.Host.Name, target.Name).Stalled += target.IsGone ? 0 : 1;
                client.World.Schedule(TimeSpan.FromSeconds(1 << _attempts++), this);
            }
            else if (target is { IsDown: false } && target.Sockets.OfType<TcpSocket>().FirstOrDefault(Listens) is { } listener)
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

        private bool Listens(TcpSocket socket) =>
            socket.IsListening && socket.Local!.Port == to.Port && socket.Hears(socket.Local.Address, to.Address);

        private void Finish(SocketError result)
        {
            client.Error = result;
            client.IsConnecting = false;
            client.Changed();
        }
    }
}
