using System.Net;
using System.Net.Sockets;

namespace ActorLab.Controller;

/// <summary>
/// Finds free TCP ports, and keeps other labs from choosing them. A port is unbound until its node has started, and again while the node is
/// down. So this process claims it with a UDP socket of the same number, which it never reads. Other programs know nothing of that claim:
/// if one takes a port, the launcher tries others.
/// </summary>
public static class Ports
{
    // Below the ports that systems hand to outgoing connections: while a node is down, such a connection could take its port.
    private const int First = 20_000;
    private const int Last = 32_000;
    private const int Tries = 1_000;

    /// <summary>A process that starts lab after lab, as a test host does, gives up its oldest claims.</summary>
    private const int MaxClaims = 512;

    private static readonly Queue<Socket> Claims = new();

    /// <summary>Ports of loopback that are free now and that no lab has claimed, all different.</summary>
    /// <exception cref="IOException">Hardly any port is free.</exception>
    public static IReadOnlyList<int> Free(int count)
    {
        var ports = new List<int>(count);
        for (var tries = 0; ports.Count < count && tries < Tries; tries++)
        {
            var port = Random.Shared.Next(First, Last);
            if (TryClaim(port))
            {
                ports.Add(port);
            }
        }

        return ports.Count == count ? ports : throw new IOException($"No {count} free ports were found between {First} and {Last}.");
    }

    /// <summary>Claims a port, unless a lab has claimed it or a program uses it.</summary>
    internal static bool TryClaim(int port)
    {
        // The claim comes first: the test below would take the port from a node of another lab that is just starting.
        var claim = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        if (!TryBind(claim, port) || !CanListen(port))
        {
            claim.Dispose();
            return false;
        }

        lock (Claims)
        {
            Claims.Enqueue(claim);
            if (Claims.Count > MaxClaims)
            {
                Claims.Dequeue().Dispose();
            }
        }

        return true;
    }

    /// <summary>Whether a node could listen on a port of loopback now.</summary>
    internal static bool CanListen(int port)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        return TryBind(socket, port);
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

    private static bool TryBind(Socket socket, int port)
    {
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
