using System.Net;
using System.Net.Sockets;

namespace ActorLab.Lab;

/// <summary>Finds free ports. Another program may take one before its node does: the launcher then tries others.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Ports
{
    // Below the ports that systems hand to outgoing connections: while a node is down, such a connection could take its port.
    private const int First = 20_000;
    private const int Last = 32_000;
    private const int Tries = 1_000;

    /// <summary>Ports of loopback that are free now, all different: all are bound together, and let go together.</summary>
    /// <exception cref="IOException">Hardly any port is free.</exception>
    public static IReadOnlyList<int> Free(int count)
    {
        var sockets = new List<Socket>(count);
        try
        {
            for (var tries = 0; sockets.Count < count && tries < Tries; tries++)
            {
                var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                try
                {
                    socket.Bind(new IPEndPoint(IPAddress.Loopback, Random.Shared.Next(First, Last)));
                    socket.Listen(); // until then, Linux lets a second socket bind the same port
                    sockets.Add(socket);
                }
                catch (SocketException)
                {
                    socket.Dispose(); // taken: another one may be free
                }
            }

            return sockets.Count == count
                ? [.. sockets.Select(socket => ((IPEndPoint)socket.LocalEndPoint!).Port)]
                : throw new IOException($"No {count} free ports were found between {First} and {Last}.");
        }
        finally
        {
            sockets.ForEach(socket => socket.Dispose());
        }
    }

    /// <summary>Whether something accepts connections on a port of loopback.</summary>
    internal static async Task<bool> IsOpen(int port)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        using var attempt = new SocketAsyncEventArgs { RemoteEndPoint = new IPEndPoint(IPAddress.Loopback, port) };
        attempt.Completed += (_, _) => done.SetResult();
        if (socket.ConnectAsync(attempt))
        {
            await done.Task.ConfigureAwait(false);
        }

        return attempt.SocketError == SocketError.Success;
    }
}
