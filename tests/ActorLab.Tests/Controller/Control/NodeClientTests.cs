using System.Net;
using System.Net.Sockets;
using ActorLab.Controller;

namespace ActorLab.Tests.Lab;

public sealed class NodeClientTests
{
    /// <summary>That is what a node does that is exiting. It takes many tries for a reset to come before the request is written.</summary>
    [Fact]
    public async Task A_node_that_resets_each_connection_at_once_is_silent()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        var socket = listener.Server;
        new Thread(() => ResetAll(socket)) { IsBackground = true }.Start();
        using var client = new NodeClient(_ => port, "token");
        for (var tried = 0; tried < 2_000; tried++)
        {
            await Assert.ThrowsAsync<NodeSilent>(() => client.Status("n1", CancellationToken.None));
        }
    }

    private static void ResetAll(Socket listener)
    {
        try
        {
            while (true)
            {
                listener.Accept().Close(timeout: 0);
            }
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // The test is over.
        }
    }
}
