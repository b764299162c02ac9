using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport;

namespace ActorLab.Cluster;

/// <summary>
/// Akka remoting on plain sockets. It reads the settings of Akka's DotNetty transport and speaks its wire
/// format.
/// </summary>
/// <remarks>
/// DotNetty adds threads, and ends the actor system when a kill interrupts a TLS handshake. A closed socket is reported as Akka's goodbye
/// packet, since the throttler hides anything else. So a dead peer's endpoints cannot take down its successor's connections.
/// </remarks>
internal sealed class SocketTransport : Transport
{
    private const int MaxConnections = 1024;

    private readonly ConcurrentDictionary<Socket, bool> _connections = new();
    private readonly CancellationTokenSource _stopped = new();
    private readonly ILoggingAdapter _log;
    private readonly QuietLog _failures;
    private readonly SocketTls? _tls;
    private readonly TimeSpan _timeout;
    private Socket? _listener;

    public SocketTransport(ActorSystem system, Config config)
    {
        (System, Config) = (system, config);
        _log = Logging.GetLogger(system, "ActorLab.Transport");
        _failures = new QuietLog(_log, TimeSpan.FromSeconds(10));
        _tls = config.GetBoolean("enable-ssl") ? new SocketTls(system, _log) : null;
        _timeout = config.GetTimeSpan("connection-timeout");
        SchemeIdentifier = _tls is null ? "tcp" : "ssl.tcp";
        MaximumPayloadBytes = config.GetByteSize("maximum-frame-size") ?? 0;
    }

    public override bool IsResponsibleFor(AkkaAddress remote) => true;

    public override async Task<(AkkaAddress, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        var host = Config.GetString("hostname") is { Length: > 0 } given ? given : "127.0.0.1";
        var ip = await Resolve(host, _stopped.Token).ConfigureAwait(false);
        _listener = NewSocket(ip);
        _listener.Bind(new IPEndPoint(ip, Config.GetInt("port")));
        _listener.Listen(Config.GetInt("backlog"));

        var akka = new TaskCompletionSource<IAssociationEventListener>(TaskCreationOptions.RunContinuationsAsynchronously);
        _ = AcceptAll(_listener, akka.Task);
        var publicHost = Config.GetString("public-hostname") is { Length: > 0 } name ? name : host;
        var publicPort = Config.GetInt("public-port") is > 0 and var port ? port : ((IPEndPoint)_listener.LocalEndPoint!).Port;
        return (new AkkaAddress(SchemeIdentifier, System.Name, publicHost, publicPort), akka);
    }

    public override async Task<AssociationHandle> Associate(AkkaAddress remoteAddress)
    {
        using var deadline = Deadline();
        Socket? socket = null;
        try
        {
            var ip = await Resolve(remoteAddress.Host!, deadline.Token).ConfigureAwait(false);
            socket = NewSocket(ip);
            await socket.ConnectAsync(ip, remoteAddress.Port ?? 0, deadline.Token).ConfigureAwait(false);
            return await Open(socket, remoteAddress, isServer: false, deadline.Token).ConfigureAwait(false);
        }
        catch (Exception error)
        {
            Close(socket);
            throw new InvalidAssociationException($"Cannot connect to {remoteAddress}: {error.Message}");
        }
    }

    public override async Task<bool> Shutdown()
    {
        await _stopped.CancelAsync().ConfigureAwait(false);
        _listener?.Dispose();
        foreach (var socket in _connections.Keys)
        {
            Close(socket);
        }

        return true;
    }

    internal static bool IsNetworkFailure(Exception error) =>
        error is SocketException or IOException or AuthenticationException or OperationCanceledException or ObjectDisposedException;

    private async Task AcceptAll(Socket listener, Task<IAssociationEventListener> ready)
    {
        var akka = await ready.ConfigureAwait(false);
        while (!_stopped.IsCancellationRequested)
        {
            try
            {
                var socket = await listener.AcceptAsync(_stopped.Token).ConfigureAwait(false);
                _ = Task.Run(() => Admit(socket, akka));
            }
            catch (Exception error) when (IsNetworkFailure(error))
            {
                await Task.Delay(100).ConfigureAwait(false); // a process without free descriptors would spin here
            }
        }
    }

    private async Task Admit(Socket socket, IAssociationEventListener akka)
    {
        using var deadline = Deadline();
        try
        {
            if (_connections.Count >= MaxConnections)
            {
                throw new IOException($"{MaxConnections} connections are open already.");
            }

            var handle = await Open(socket, AddressOf(socket.RemoteEndPoint), isServer: true, deadline.Token).ConfigureAwait(false);
            akka.Notify(new InboundAssociation(handle));
        }
        catch (Exception error)
        {
            Close(socket);
            _failures.Warning("Refused a connection", error.Message);
        }
    }

    private async Task<SocketConnection> Open(Socket socket, AkkaAddress peer, bool isServer, CancellationToken deadline)
    {
        _connections[socket] = true;
        deadline.ThrowIfCancellationRequested(); // a shutdown may have missed this socket
        socket.NoDelay = Config.GetBoolean("tcp-nodelay");
        Stream stream = new NetworkStream(socket, ownsSocket: true);
        if (_tls is not null)
        {
            stream = await _tls.Secure(stream, peer, isServer, deadline).ConfigureAwait(false);
        }

        var connection = new SocketConnection(AddressOf(socket.LocalEndPoint), peer, stream, (int)MaximumPayloadBytes, _log);
        _ = Serve(connection, socket);
        return connection;
    }

    private async Task Serve(SocketConnection connection, Socket socket)
    {
        try
        {
            await connection.Run(_timeout).ConfigureAwait(false);
        }
        catch (Exception error)
        {
            _failures.Warning($"Closed the connection with {connection.RemoteAddress}", error.Message);
        }

        Close(socket);
    }

    private void Close(Socket? socket)
    {
        if (socket is not null)
        {
            _connections.TryRemove(socket, out _);
            socket.Dispose();
        }
    }

    /// <summary>Accepted sockets inherit these options from the listener.</summary>
    private Socket NewSocket(IPAddress ip)
    {
        var socket = new Socket(ip.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, Config.GetBoolean("tcp-keepalive"));
        if (Config.GetByteSize("send-buffer-size") is > 0 and var send)
        {
            socket.SendBufferSize = (int)send;
        }

        if (Config.GetByteSize("receive-buffer-size") is > 0 and var receive)
        {
            socket.ReceiveBufferSize = (int)receive;
        }

        return socket;
    }

    private CancellationTokenSource Deadline()
    {
        var deadline = CancellationTokenSource.CreateLinkedTokenSource(_stopped.Token);
        deadline.CancelAfter(_timeout);
        return deadline;
    }

    private AkkaAddress AddressOf(EndPoint? end)
    {
        var (ip, port) = (((IPEndPoint)end!).Address, ((IPEndPoint)end).Port);
        return new(SchemeIdentifier, System.Name, ip.AddressFamily == AddressFamily.InterNetworkV6 ? $"[{ip}]" : $"{ip}", port);
    }

    private async Task<IPAddress> Resolve(string host, CancellationToken deadline)
    {
        if (IPAddress.TryParse(host, out var ip))
        {
            return ip;
        }

        var preferred = Config.GetBoolean("dns-use-ipv6") ? AddressFamily.InterNetworkV6 : AddressFamily.InterNetwork;
        var found = await Dns.GetHostAddressesAsync(host, deadline).ConfigureAwait(false);
        return found.MaxBy(address => address.AddressFamily == preferred) ?? throw new SocketException((int)SocketError.HostNotFound);
    }
}
