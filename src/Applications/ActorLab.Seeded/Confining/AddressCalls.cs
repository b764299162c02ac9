using System.Buffers.Binary;
using System.Net;
using static ActorLab.Seeded.LibC;

namespace ActorLab.Seeded;

/// <summary>An address in a system call. One of the two is set.</summary>
/// <param name="Ip">An IPv4 address has that form, also if it was given as an IPv6 one.</param>
/// <param name="Unix">The resolved path of a Unix socket, or its abstract name after an <c>@</c>.</param>
public sealed record SocketTarget(IPEndPoint? Ip, string? Unix);

/// <summary>Knows the system calls that give a socket an address, or lead it to one.</summary>
public static unsafe class AddressCalls
{
    public const int Socket = 41, Connect = 42, Bind = 49, Listen = 50, UnixFamily = 1, NetlinkFamily = 16;

    private const int SendTo = 44, SendMessage = 46, SendMessages = 307, Internet = 2, Internet6 = 10;

    /// <summary>The size of <c>struct mmsghdr</c>, which begins with a <c>struct msghdr</c>, and how many Linux takes.</summary>
    private const int HeaderBytes = 64, MaxParts = 1_024;

    /// <summary>Has a filter ask its listener about them, and deny the families whose addresses are not understood here.</summary>
    public static void AskAboutAll(CallFilter filter)
    {
        foreach (var family in (int[])[UnixFamily, Internet, Internet6, NetlinkFamily])
        {
            filter.AddIf(CallFilter.Allow, Socket, argument: 0, family);
        }

        filter.Add(CallFilter.Deny, Socket);
        filter.AddIfAnyBit(CallFilter.AskListener, SendTo, argument: 5, bits: -1);
        filter.Add(CallFilter.AskListener, Connect, Bind, Listen, SendMessage, SendMessages);
    }

    /// <summary>The addresses that a call names. One for which the call fails anyway is left out.</summary>
    /// <returns>Null if the caller's memory cannot be read.</returns>
    public static List<SocketTarget>? TargetsOf(SystemCall call)
    {
        const int maxAddressBytes = 128;
        var arguments = call.Arguments;
        var places = call.Number switch
        {
            Connect or Bind => [(arguments[1], arguments[2])],
            SendTo => [(arguments[4], arguments[5])],
            SendMessage or SendMessages => HeadersOf(call)?.Select(header => (WordAt(header, 0), WordAt(header, 8))),
            _ => [],
        };
        var addresses = places?.Where(place => place.Item1 != 0 && (int)place.Item2 > 0)
            .Select(place => call.Read(place.Item1, Math.Min((int)place.Item2, maxAddressBytes))).ToList();
        return addresses is null || addresses.Contains(null)
            ? null
            : [.. addresses.Select(one => Parse(call, one!)).OfType<SocketTarget>()];
    }

    /// <summary>Such as <c>TCP</c> or <c>UDP</c>, for either version of IP.</summary>
    public static string ProtocolOf(SystemCall call)
    {
        var name = stackalloc byte[32];
        var length = (int)getxattr(call.PathFor((int)call.Arguments[0], ""), "system.sockprotoname", name, 32);
        return SystemCall.TextOf(new(name, Math.Max(length, 0))).Replace("v6", "", StringComparison.Ordinal);
    }

    /// <summary>The number by which Linux lists the call's socket; empty if the caller is gone.</summary>
    public static string InodeOf(SystemCall call) =>
        Resolve(call.PathFor((int)call.Arguments[0], ""))?.Split('[', ']') is [_, var inode, _] ? inode : "";

    /// <summary>What a call gets if nobody is at its address: a connection is refused, and a datagram is lost.</summary>
    public static CallAnswer Unheard(SystemCall call) => call.Number switch
    {
        _ when call.Number == Connect || ProtocolOf(call) != "UDP" => CallAnswer.ConnectionRefused,
        SendMessage when HeadersOf(call) is [var header] => CallAnswer.Pretend(BytesIn(call, header)),
        _ => CallAnswer.Pretend(call.Arguments[2]), // the number of bytes or of messages
    };

    private static long WordAt(byte[] bytes, int offset) => bytes.Length >= offset + sizeof(long) ? BitConverter.ToInt64(bytes, offset) : 0;

    private static List<byte[]>? HeadersOf(SystemCall call)
    {
        var count = call.Number == SendMessage ? 1 : (int)Math.Min((uint)call.Arguments[2], MaxParts);
        return call.Read(call.Arguments[1], count * HeaderBytes)?.Chunk(HeaderBytes).ToList();
    }

    /// <summary>A header points to pairs of an address and a length.</summary>
    private static long BytesIn(SystemCall call, byte[] header)
    {
        var parts = call.Read(WordAt(header, 16), 16 * (int)Math.Clamp(WordAt(header, 24), 0, MaxParts)) ?? [];
        return parts.Chunk(16).Sum(part => (long)(uint)WordAt(part, 8));
    }

    private static SocketTarget? Parse(SystemCall call, byte[] bytes)
    {
        if (bytes is [UnixFamily, 0, 0, .. var name])
        {
            return new(null, $"@{SystemCall.TextOf(name)}");
        }

        if (bytes is [UnixFamily, 0, _, ..])
        {
            var path = call.PathFor(SystemCall.CurrentFolder, SystemCall.TextOf(bytes.AsSpan(2)));
            return (call.Number == Bind ? FileCalls.ResolveNew(path) : Resolve(path)) is { } file ? new(null, file) : null;
        }

        // For a datagram, Linux takes an address without a family as an IPv4 one.
        var isVersion4 = bytes is [Internet, 0, ..] || (bytes is [0, 0, ..] && call.Number != Connect);
        var address = isVersion4 && bytes.Length >= 8 ? new IPAddress(bytes.AsSpan(4, 4))
            : bytes is [Internet6, 0, ..] and { Length: >= 24 } ? new IPAddress(bytes.AsSpan(8, 16))
            : null;
        return address is null ? null : new(new(LocalSockets.Plain(address), BinaryPrimitives.ReadUInt16BigEndian(bytes.AsSpan(2))), null);
    }
}
