using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>Addresses and ports beyond loopback. Machines speak IPv4.</summary>
public static class MachineNetwork
{
    public const int MaxNodes = 9;

    /// <summary>Leaves room for the ports of all nodes above a machine's own.</summary>
    public const int MaxPort = IPEndPoint.MaxPort - MaxNodes;

    public static readonly TimeSpan ConnectLimit = TimeSpan.FromSeconds(4);

    /// <summary>Fixed, so that a firewall can be opened for it: n3 listens three ports above its machine.</summary>
    public static int RemotingPortOf(string node, int machinePort) => machinePort + (node[^1] - '0');

    /// <exception cref="BadInput">It is neither an IPv4 address nor the name of one.</exception>
    public static IPAddress Resolve(string host)
    {
        try
        {
            var found = IPAddress.TryParse(host, out var address) ? [address] : Dns.GetHostAddresses(host);
            return found.OrderBy(IPAddress.IsLoopback).First(one => one.AddressFamily == AddressFamily.InterNetwork);
        }
        catch (Exception e) when (e is SocketException or ArgumentException or InvalidOperationException)
        {
            throw new BadInput($"\"{SafeText.Shorten(host, 60)}\" is neither an IPv4 address nor a host name that resolves to one.");
        }
    }

    /// <exception cref="BadInput">This machine does not have the address.</exception>
    public static IPAddress OwnAddress(string host)
    {
        var address = Resolve(host);
        var own = NetworkInterface.GetAllNetworkInterfaces().SelectMany(card => card.GetIPProperties().UnicastAddresses)
            .Select(one => one.Address).Where(one => one.AddressFamily == AddressFamily.InterNetwork).ToList();
        return IPAddress.IsLoopback(address) || own.Contains(address)
            ? address
            : throw new BadInput($"This machine does not have the address {address}: give --listen one of {string.Join(", ", own)}.");
    }

    /// <summary>The address that this machine reaches a peer from. Connecting a datagram socket sends nothing.</summary>
    /// <exception cref="CommandFailed">There is no route.</exception>
    public static IPAddress AddressTowards(IPEndPoint peer)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            socket.Connect(peer);
            return ((IPEndPoint)socket.LocalEndPoint!).Address;
        }
        catch (SocketException)
        {
            throw new CommandFailed($"This machine has no route to {peer.Address}: connect it to the lab's network.");
        }
    }

    /// <exception cref="BadInput">The port is taken or not allowed.</exception>
    public static Socket Listen(IPEndPoint at)
    {
        var socket = NewSocket();
        try
        {
            socket.Bind(at);
            socket.Listen();
            return socket;
        }
        catch (SocketException e)
        {
            socket.Dispose();
            throw new BadInput($"Port {at.Port} of {at.Address} cannot be used ({e.Message}): choose another --port or --listen address.");
        }
    }

    public static async ValueTask<Stream> Connect(IPAddress from, IPEndPoint to, CancellationToken stopped)
    {
        var socket = NewSocket();
        try
        {
            socket.Bind(new IPEndPoint(from, 0));
            await socket.ConnectAsync(to, stopped).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Tries to connect, and sends nothing.</summary>
    public static async Task<SocketError> Probe(IPAddress from, IPEndPoint to)
    {
        using var limit = new CancellationTokenSource(ConnectLimit);
        try
        {
            await using var connection = await Connect(from, to, limit.Token).ConfigureAwait(false);
            return SocketError.Success;
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            return (e as SocketException)?.SocketErrorCode ?? SocketError.TimedOut;
        }
    }

    public static CommandFailed Blocked(string to, IPEndPoint port, string from, IPAddress source) =>
        new($"Port {port.Port} of {to} ({port.Address}) cannot be reached from {from} ({source}): open that TCP port in the firewalls between them.");

    private static Socket NewSocket() => new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
}
