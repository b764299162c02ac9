using System.Net;
using System.Net.Sockets;

namespace ActorLab.Seeded;

/// <summary>Converts the arguments of .NET's socket calls.</summary>
internal static class SocketCalls
{
    private static readonly IPEndPoint Template = new(IPAddress.Any, 0);

    /// <exception cref="ProcessEnded">The calling thread is unwinding, and must not be noticed.</exception>
    public static SimulatedSocket Of(SafeSocketHandle handle) =>
        World.Current.Process.IsDead ? throw new ProcessEnded() : SimulatedNetwork.Current.SocketOf(handle);

    /// <summary>For a call that only one kind of socket has.</summary>
    /// <inheritdoc cref="Of" path="/exception"/>
    public static T Of<T>(SafeSocketHandle handle)
        where T : SimulatedSocket =>
        Of(handle) as T ?? throw World.Current.Escape("makes a call that is rare for its kind of socket", "use Send and Receive");

    /// <summary>The layout of an address differs between systems, so .NET reads it.</summary>
    public static IPEndPoint Read(ReadOnlySpan<byte> bytes)
    {
        var address = new SocketAddress(AddressFamily.InterNetwork, bytes.Length);
        bytes.CopyTo(address.Buffer.Span);
        var point = (IPEndPoint)Template.Create(address);
        return point.Address.IsIPv4MappedToIPv6 ? new IPEndPoint(point.Address.MapToIPv4(), point.Port) : point;
    }

    /// <returns>The length of the address.</returns>
    public static int Write(SimulatedSocket socket, IPEndPoint point, Span<byte> into)
    {
        var address = InFamilyOf(socket, point).Serialize();
        address.Buffer.Span[..address.Size].CopyTo(into);
        return address.Size;
    }

    public static IPEndPoint InFamilyOf(SimulatedSocket socket, IPEndPoint point) =>
        socket.Family == AddressFamily.InterNetwork ? point : new IPEndPoint(point.Address.MapToIPv6(), point.Port);

    public static byte[] Join(IList<ArraySegment<byte>> parts)
    {
        var all = new byte[parts.Sum(part => part.Count)];
        var offset = 0;
        foreach (var part in parts)
        {
            part.AsSpan().CopyTo(all.AsSpan(offset));
            offset += part.Count;
        }

        return all;
    }
}
