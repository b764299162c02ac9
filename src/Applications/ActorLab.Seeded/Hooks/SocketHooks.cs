using System.Collections;
using System.Net;
using System.Net.Sockets;
using static ActorLab.Seeded.SocketCalls;

namespace ActorLab.Seeded;

/// <summary>
/// Sockets, at the line where the code that all systems share calls the code of one system. Above it, checks, cancellation and connecting
/// by name stay .NET's. These are the calls that return when they are done.
/// </summary>
internal static unsafe class SocketHooks
{
    private const SocketError Ok = SocketError.Success;

    [Hook(DotNetInternals.CreateSocket)]
    public static SocketError Create(AddressFamily family, SocketType type, ProtocolType protocol, out SafeSocketHandle handle)
    {
        var isKnownType = type == SocketType.Stream || (type == SocketType.Dgram && !OperatingSystem.IsWindows());
        if (!isKnownType || family is not (AddressFamily.InterNetwork or AddressFamily.InterNetworkV6))
        {
            var kind = family == AddressFamily.Unix ? "Unix" : type == SocketType.Dgram ? "UDP" : "raw";
            throw World.Current.Escape($"opens a {kind} socket", $"use TCP, {World.Current.UsualAdvice}");
        }

        var network = SimulatedNetwork.Current;
        var owner = World.Current.Process.IsDead ? throw new ProcessEnded() : World.Current.Process;
        SimulatedSocket socket = type == SocketType.Dgram ? new UdpSocket(network, owner, family) : new TcpSocket(network, owner, family);
        handle = network.HandleFor(socket);
        return Ok;
    }

    /// <summary>Akka makes a second <see cref="Socket"/> from the descriptor of a first, to half-close it.</summary>
    [Hook("System.Net.Sockets.SafeSocketHandle", ".ctor(IntPtr,Boolean)", "System.Net.Sockets", IsBefore = true)]
    public static void Wrap(object handle, ref nint descriptor, ref bool owns)
    {
        if (!SimulatedNetwork.Current.TryShare((SafeSocketHandle)handle, descriptor, owns))
        {
            throw World.Current.Escape("uses a native socket");
        }
    }

    [Hook(DotNetInternals.DescribeSocket)]
    public static void Describe(
        SafeSocketHandle handle, out AddressFamily family, out SocketType type, out ProtocolType protocol, out bool blocks,
        out bool isListening, out bool isSocket)
    {
        var socket = Of(handle);
        (family, type, protocol) = (socket.Family, socket.Type, socket is UdpSocket ? ProtocolType.Udp : ProtocolType.Tcp);
        (blocks, isListening, isSocket) = (socket.Blocks, socket.IsListening, true);
    }

    /// <summary>On Windows the method is not static.</summary>
    [Hook(DotNetInternals.WindowsDescribeSocket)]
    public static void DescribeOnWindows(
        object self, SafeSocketHandle handle, out AddressFamily family, out SocketType type, out ProtocolType protocol, out bool blocks,
        out bool isListening, out bool isSocket) =>
        Describe(handle, out family, out type, out protocol, out blocks, out isListening, out isSocket);

    [Hook(DotNetInternals.CloseSocket)]
    public static void Close(object self, bool isAbortive)
    {
        var handle = (SafeSocketHandle)self;
        if (!SimulatedNetwork.Current.IsBorrowed(handle))
        {
            Of(handle).Close(isAbortive);
        }

        handle.SetHandleAsInvalid();
    }

    [Hook(DotNetInternals.Bind)]
    public static SocketError Bind(SafeSocketHandle handle, ProtocolType protocol, ReadOnlySpan<byte> address) =>
        Of(handle).Bind(Read(address));

    [Hook(DotNetInternals.Listen)]
    public static SocketError Listen(SafeSocketHandle handle, int backlog)
    {
        Of<TcpSocket>(handle).Listen();
        return Ok;
    }

    [Hook(DotNetInternals.Accept)]
    public static SocketError Accept(SafeSocketHandle handle, Memory<byte> address, out int length, out SafeSocketHandle accepted)
    {
        var listener = Of<TcpSocket>(handle);
        var error = listener.IsReadable ? Ok : Await(listener, reads: true);
        if (listener.Accept() is { } socket)
        {
            length = Write(socket, socket.Remote!, address.Span);
            accepted = SimulatedNetwork.Current.HandleFor(socket);
            return Ok;
        }

        length = 0;
        accepted = HookSwitch.Outside(() => new SafeSocketHandle(-1, ownsHandle: true));
        return error != Ok ? error : listener.IsClosed ? SocketError.Interrupted : Accept(handle, address, out length, out accepted);
    }

    [Hook(DotNetInternals.Connect)]
    public static SocketError Connect(SafeSocketHandle handle, Memory<byte> address)
    {
        var socket = Of(handle);
        socket.Connect(Read(address.Span));
        return socket.IsConnecting && Await(socket, reads: false) is var error and not Ok ? error : socket.ConnectResult();
    }

    [Hook(DotNetInternals.HasConnected)]
    public static bool HasConnected(SafeSocketHandle handle, out bool succeeded)
    {
        succeeded = Of(handle).Remote is not null;
        return !Of(handle).IsConnecting;
    }

    [Hook(DotNetInternals.SendSpan)]
    public static SocketError Send(SafeSocketHandle handle, ReadOnlySpan<byte> bytes, SocketFlags flags, out int count)
    {
        var socket = Of(handle);
        var error = socket.Send(bytes, out count);
        while (error == SocketError.WouldBlock || (error == Ok && count < bytes.Length))
        {
            if (Await(socket, reads: false) is var waited and not Ok)
            {
                return count > 0 ? Ok : waited;
            }

            error = socket.Send(bytes[count..], out var more);
            count += more;
        }

        return error;
    }

    [Hook(DotNetInternals.SendArray)]
    public static SocketError SendArray(SafeSocketHandle handle, byte[] bytes, int offset, int size, SocketFlags flags, out int count) =>
        Send(handle, bytes.AsSpan(offset, size), flags, out count);

    [Hook(DotNetInternals.SendList)]
    public static SocketError SendList(SafeSocketHandle handle, IList<ArraySegment<byte>> parts, SocketFlags flags, out int count) =>
        Send(handle, Join(parts), flags, out count);

    [Hook(DotNetInternals.ReceiveSpan)]
    public static SocketError Receive(SafeSocketHandle handle, Span<byte> into, SocketFlags flags, out int count)
    {
        var socket = Of(handle);
        SocketError error;
        while ((error = socket.Receive(into, flags.HasFlag(SocketFlags.Peek), out count)) == SocketError.WouldBlock)
        {
            if (Await(socket, reads: true) is var waited and not Ok)
            {
                return waited;
            }
        }

        return error == SocketError.OperationAborted ? SocketError.ConnectionAborted : error;
    }

    [Hook(DotNetInternals.ReceiveArray)]
    public static SocketError ReceiveArray(SafeSocketHandle handle, byte[] into, int offset, int size, SocketFlags flags, out int count) =>
        Receive(handle, into.AsSpan(offset, size), flags, out count);

    [Hook(DotNetInternals.ReceiveList)]
    public static SocketError ReceiveList(SafeSocketHandle handle, IList<ArraySegment<byte>> parts, SocketFlags flags, out int count) =>
        Receive(handle, parts.FirstOrDefault(part => part.Count > 0), flags, out count);

    [Hook(DotNetInternals.Shutdown)]
    public static SocketError Shutdown(SafeSocketHandle handle, bool isConnected, bool isDisconnected, SocketShutdown how) =>
        Of(handle).Shutdown(how);

    [Hook(DotNetInternals.Disconnect)]
    public static SocketError Disconnect(Socket owner, SafeSocketHandle handle, bool reuses) => Of(handle).Shutdown(SocketShutdown.Both);

    [Hook(DotNetInternals.Poll)]
    public static SocketError Poll(SafeSocketHandle handle, int micros, SelectMode mode, out bool isReady)
    {
        var socket = Of(handle);
        isReady = AwaitAny([socket], () => Is(socket, mode), micros);
        return Ok;
    }

    [Hook(DotNetInternals.Select)]
    public static SocketError Select(IList? read, IList? write, IList? failed, int micros)
    {
        (IList? Sockets, SelectMode Mode)[] lists =
            [(read, SelectMode.SelectRead), (write, SelectMode.SelectWrite), (failed, SelectMode.SelectError)];
        var asked = (
            from list in lists
            from socket in list.Sockets?.Cast<Socket>() ?? []
            select (List: list.Sockets!, list.Mode, Socket: socket, Simulated: Of(socket.SafeHandle))).ToList();
        AwaitAny([.. asked.Select(one => one.Simulated)], () => asked.Exists(one => Is(one.Simulated, one.Mode)), micros);
        foreach (var one in asked.Where(one => !Is(one.Simulated, one.Mode)))
        {
            one.List.Remove(one.Socket);
        }

        return Ok;
    }

    [Hook(DotNetInternals.Available)]
    public static SocketError Available(SafeSocketHandle handle, out int count)
    {
        count = Of(handle).Available;
        return Ok;
    }

    [Hook(DotNetInternals.LocalAddress)]
    public static SocketError LocalAddress(SafeSocketHandle handle, byte* buffer, int* length)
    {
        *length = Write(Of(handle), Of(handle).Local ?? new IPEndPoint(IPAddress.Any, 0), new Span<byte>(buffer, *length));
        return Ok;
    }

    [Hook(DotNetInternals.RemoteAddress)]
    public static SocketError RemoteAddress(SafeSocketHandle handle, Span<byte> buffer, ref int length)
    {
        if (Of(handle).Remote is not { } remote)
        {
            return SocketError.NotConnected;
        }

        length = Write(Of(handle), remote, buffer);
        return Ok;
    }

    [Hook(DotNetInternals.SetBlocking)]
    public static SocketError SetBlocking(SafeSocketHandle handle, bool blocks, out bool willBlock)
    {
        willBlock = Of(handle).Blocks = blocks;
        return Ok;
    }

    [Hook(DotNetInternals.SetOption)]
    public static SocketError SetOption(SafeSocketHandle handle, SocketOptionLevel level, SocketOptionName name, int value)
    {
        Of(handle).SetOption(level, name, value);
        return Ok;
    }

    [Hook(DotNetInternals.SetOptionBytes)]
    public static SocketError SetOptionBytes(SafeSocketHandle handle, SocketOptionLevel level, SocketOptionName name, byte[] value) =>
        value?.Length == sizeof(int) ? SetOption(handle, level, name, BitConverter.ToInt32(value)) : Ok;

    /// <summary>Of the options that a program names by Linux's numbers, only those of keep-alive have an effect.</summary>
    [Hook(DotNetInternals.SetRawOption)]
    public static SocketError SetRawOption(SafeSocketHandle handle, int level, int name, ReadOnlySpan<byte> value)
    {
        (SocketOptionLevel Level, SocketOptionName Name)? option = (level, name) switch
        {
            (1, 9) => (SocketOptionLevel.Socket, SocketOptionName.KeepAlive),
            (6, 4) => (SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime),
            (6, 5) => (SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval),
            (6, 6) => (SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount),
            _ => null,
        };
        return option is { } known ? SetOptionBytes(handle, known.Level, known.Name, value.ToArray()) : Ok;
    }

    [Hook(DotNetInternals.GetOption)]
    public static SocketError GetOption(SafeSocketHandle handle, SocketOptionLevel level, SocketOptionName name, out int value)
    {
        value = Of(handle).Option(level, name);
        return Ok;
    }

    [Hook(DotNetInternals.SetLinger)]
    public static SocketError SetLinger(SafeSocketHandle handle, LingerOption value)
    {
        Of(handle).Linger = value;
        return Ok;
    }

    [Hook(DotNetInternals.GetLinger)]
    public static SocketError GetLinger(SafeSocketHandle handle, out LingerOption value)
    {
        value = Of(handle).Linger;
        return Ok;
    }

    private static bool Is(SimulatedSocket socket, SelectMode mode) => mode switch
    {
        SelectMode.SelectRead => socket.IsReadable,
        SelectMode.SelectWrite => socket.IsWritable,
        _ => socket.HasError,
    };

    private static bool AwaitAny(object[] sockets, Func<bool> isReady, int micros) =>
        isReady() || (micros != 0 && World.Current.Wait(sockets, isReady, micros < 0 ? Timeout.Infinite : (int)((micros + 999L) / 1_000)));

    /// <summary>Waits as long as the socket's own settings allow.</summary>
    internal static SocketError Await(SimulatedSocket socket, bool reads)
    {
        var limit = socket.Option(SocketOptionLevel.Socket, reads ? SocketOptionName.ReceiveTimeout : SocketOptionName.SendTimeout);
        return !socket.Blocks ? SocketError.WouldBlock
            : World.Current.Wait([socket], () => reads ? socket.IsReadable : socket.IsWritable, limit > 0 ? limit : Timeout.Infinite) ? Ok
            : SocketError.TimedOut;
    }
}
