using System.Net.Sockets;
using static ActorLab.Seeded.SocketCalls;

namespace ActorLab.Seeded;

/// <summary>The calls of a <see cref="UdpSocket"/> that name the other side. Its other calls are those of any socket.</summary>
internal static class DatagramHooks
{
    [Hook(DotNetInternals.SendSpanTo)]
    public static SocketError SendTo(
        SafeSocketHandle handle, ReadOnlySpan<byte> bytes, SocketFlags flags, Memory<byte> address, out int count) =>
        Of<UdpSocket>(handle).SendTo(bytes, Read(address.Span), out count);

    [Hook(DotNetInternals.SendArrayTo)]
    public static SocketError SendArrayTo(
        SafeSocketHandle handle, byte[] bytes, int offset, int size, SocketFlags flags, Memory<byte> address, out int count) =>
        SendTo(handle, bytes.AsSpan(offset, size), flags, address, out count);

    [Hook(DotNetInternals.ReceiveSpanFrom)]
    public static SocketError ReceiveFrom(
        SafeSocketHandle handle, Span<byte> into, SocketFlags flags, Memory<byte> address, out int length, out int count)
    {
        var socket = Of<UdpSocket>(handle);
        SocketError error;
        while ((error = TryReceive(socket, into, flags, address, out length, out count)) == SocketError.WouldBlock)
        {
            if (SocketHooks.Await(socket, reads: true) is var waited and not SocketError.Success)
            {
                return waited;
            }
        }

        return error == SocketError.OperationAborted ? SocketError.Interrupted : error;
    }

    [Hook(DotNetInternals.ReceiveArrayFrom)]
    public static SocketError ReceiveArrayFrom(
        SafeSocketHandle handle, byte[] into, int offset, int size, SocketFlags flags, Memory<byte> address, out int length,
        out int count) =>
        ReceiveFrom(handle, into.AsSpan(offset, size), flags, address, out length, out count);

    [Hook(DotNetInternals.BeginSendTo)]
    public static SocketError BeginSendTo(object self, SafeSocketHandle handle, CancellationToken stopped)
    {
        var args = (SocketAsyncEventArgs)self;
        var socket = Of<UdpSocket>(handle);
        var bytes = args.BufferList is { } parts ? Join(parts) : args.MemoryBuffer.Slice(args.Offset, args.Count);
        var to = Read(DotNetInternals.AddressOf(args).Buffer.Span);
        return AsyncSocketHooks.Begin(args, socket.Writes, stopped, (out count) => socket.SendTo(bytes.Span, to, out count));
    }

    [Hook(DotNetInternals.BeginReceiveFrom)]
    public static SocketError BeginReceiveFrom(object self, SafeSocketHandle handle, CancellationToken stopped)
    {
        var args = (SocketAsyncEventArgs)self;
        var socket = Of<UdpSocket>(handle);
        var into = args.BufferList is { } parts
            ? parts.FirstOrDefault(part => part.Count > 0)
            : args.MemoryBuffer.Slice(args.Offset, args.Count);
        var address = DotNetInternals.AddressOf(args).Buffer;
        return AsyncSocketHooks.Begin(args, socket.Reads, stopped, (out count) =>
            TryReceive(socket, into.Span, args.SocketFlags, address, out DotNetInternals.AddressLengthOf(args), out count));
    }

    [Hook("System.Net.Sockets.Socket", "SetSocketOption(SocketOptionLevel,SocketOptionName,Object)", "System.Net.Sockets", IsBefore = true)]
    public static void SetOption(object socket, ref SocketOptionLevel level, ref SocketOptionName name, ref object value)
    {
        if (value is MulticastOption or IPv6MulticastOption)
        {
            throw World.Current.Escape("joins a multicast group");
        }
    }

    private static SocketError TryReceive(
        UdpSocket socket, Span<byte> into, SocketFlags flags, Memory<byte> address, out int length, out int count)
    {
        var error = socket.ReceiveFrom(into, flags.HasFlag(SocketFlags.Peek), out count, out var from);
        length = from is null ? 0 : Write(socket, from, address.Span);
        return error;
    }
}
