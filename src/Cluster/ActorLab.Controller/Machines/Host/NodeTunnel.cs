using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;

namespace ActorLab.Controller;

/// <summary>
/// Offers a loopback port of a remote node on the console's loopback, through the node's agent. Palettes, curl and etcdctl
/// therefore reach every node the same way, and no control port is open to the network.
/// </summary>
internal sealed class NodeTunnel : IDisposable
{
    private static readonly TimeSpan CloseLimit = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource _closed = new();
    private readonly Socket _listener;

    public NodeTunnel(int port, HttpClient agent, string path)
    {
        _listener = MachineNetwork.Listen(new IPEndPoint(IPAddress.Loopback, port));
        _ = Accept(agent, new UriBuilder(agent.BaseAddress!) { Scheme = "wss", Path = path }.Uri);
    }

    /// <summary>Copies both ways until either side closes. The closing handshake keeps the last bytes from being cut off.</summary>
    public static async Task Carry(Stream local, WebSocket socket, CancellationToken stopped)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        await using var remote = WebSocketStream.Create(socket, WebSocketMessageType.Binary);
        var (outward, inward) = (local.CopyToAsync(remote, ended.Token), remote.CopyToAsync(local, ended.Token));
        await Task.WhenAny(outward, inward).ConfigureAwait(false);
        ended.CancelAfter(CloseLimit);
        await Close().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await ended.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(outward, inward).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        async Task Close()
        {
            await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, ended.Token).ConfigureAwait(false);
            await inward.ConfigureAwait(false);
        }
    }

    public void Dispose()
    {
        _ = _closed.CancelAsync();
        _listener.Dispose();
    }

    private async Task Accept(HttpClient agent, Uri target)
    {
        while (!_closed.IsCancellationRequested)
        {
            try
            {
                _ = Forward(await _listener.AcceptAsync(_closed.Token).ConfigureAwait(false), agent, target);
            }
            catch (Exception e) when (e is SocketException or OperationCanceledException or ObjectDisposedException)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100)).ConfigureAwait(false); // closed, or out of sockets for now
            }
        }
    }

    private async Task Forward(Socket accepted, HttpClient agent, Uri target)
    {
        await using var local = new NetworkStream(accepted, ownsSocket: true);
        using var socket = new ClientWebSocket();
        try
        {
            await socket.ConnectAsync(target, agent, _closed.Token).ConfigureAwait(false);
            await Carry(local, socket, _closed.Token).ConfigureAwait(false);
        }
        catch (Exception e) when (e is WebSocketException or OperationCanceledException)
        {
            // The node or its machine is gone. The caller sees its connection close.
        }
    }
}
