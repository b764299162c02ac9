using System.Net;
using System.Net.Sockets;
using static ActorLab.Seeded.SocketCalls;

namespace ActorLab.Seeded;

/// <summary>The asynchronous calls of a socket. Every <c>Task</c> and <c>Begin</c> method of .NET's ends in one of these.</summary>
internal static class AsyncSocketHooks
{
    internal delegate SocketError Attempt(out int count);

    [Hook(DotNetInternals.BeginSend)]
    public static SocketError Send(object self, SafeSocketHandle handle, CancellationToken stopped)
    {
        var args = (SocketAsyncEventArgs)self;
        var socket = Of(handle);
        var bytes = args.BufferList is { } parts ? Join(parts) : args.MemoryBuffer.Slice(args.Offset, args.Count);
        var sent = 0;
        return Begin(args, socket.Writes, stopped, (out count) =>
        {
            var error = socket.Send(bytes.Span[sent..], out var more);
            count = sent += more;
            return error == SocketError.Success && sent < bytes.Length ? SocketError.WouldBlock : error;
        });
    }

    [Hook(DotNetInternals.BeginReceive)]
    public static SocketError Receive(object self, SafeSocketHandle handle, CancellationToken stopped)
    {
        var args = (SocketAsyncEventArgs)self;
        var socket = Of(handle);
        var into = args.BufferList is { } parts
            ? parts.FirstOrDefault(part => part.Count > 0)
            : args.MemoryBuffer.Slice(args.Offset, args.Count);
        return Begin(
            args, socket.Reads, stopped, (out count) => socket.Receive(into.Span, args.SocketFlags.HasFlag(SocketFlags.Peek), out count));
    }

    [Hook(DotNetInternals.BeginAccept)]
    public static SocketError Accept(object self, Socket owner, SafeSocketHandle handle, SafeSocketHandle? given, CancellationToken stopped)
    {
        var listener = Of<TcpSocket>(handle);
        return Begin((SocketAsyncEventArgs)self, listener.Reads, stopped, (out count) =>
        {
            count = 0;
            return listener.IsClosed ? SocketError.OperationAborted : listener.IsReadable ? SocketError.Success : SocketError.WouldBlock;
        });
    }

    [Hook(DotNetInternals.EndAccept)]
    public static SocketError EndAccept(object self, SocketAddress remote)
    {
        var args = (SocketAsyncEventArgs)self;
        var listener = DotNetInternals.SocketOf(args);
        var socket = Of<TcpSocket>(listener.SafeHandle).Accept()!;
        remote.Size = Write(socket, socket.Remote!, remote.Buffer.Span);
        args.AcceptSocket =
            DotNetInternals.CreateAcceptSocket(listener, SimulatedNetwork.Current.HandleFor(socket), InFamilyOf(socket, socket.Remote!));
        return SocketError.Success;
    }

    /// <summary>A buffer in the arguments is sent as soon as the connection is made.</summary>
    [Hook(DotNetInternals.BeginConnect)]
    public static SocketError Connect(object self, Socket owner, SafeSocketHandle handle, CancellationToken stopped)
    {
        var args = (SocketAsyncEventArgs)self;
        var socket = Of(handle);
        socket.Connect(Read(DotNetInternals.AddressOf(args).Buffer.Span));
        return Begin(args, socket.Writes, stopped, (out count) =>
        {
            count = 0;
            var error = socket.ConnectResult();
            return error != SocketError.Success || socket is UdpSocket
                ? error
                : socket.Send(args.MemoryBuffer.Span.Slice(args.Offset, args.Count), out count);
        });
    }

    internal static SocketError Begin(SocketAsyncEventArgs args, PendingCalls calls, CancellationToken stopped, Attempt attempt)
    {
        if (calls.IsEmpty && attempt(out var count) is var error and not SocketError.WouldBlock)
        {
            DotNetInternals.FinishOperationSync(args, error, count, SocketFlags.None);
            return error;
        }

        var caller = World.Current.Process;
        var watch = default(CancellationTokenRegistration);
        Func<Action?> call = () => attempt(out var later) is var result and not SocketError.WouldBlock ? () => Finish(result, later) : null;
        calls.Add(call);
        watch = stopped.UnsafeRegister(_ => Cancel(), null);
        return SocketError.IOPending;

        void Cancel()
        {
            if (calls.Remove(call))
            {
                World.Current.Post(caller, () => Finish(SocketError.OperationAborted, 0));
            }
        }

        void Finish(SocketError result, int transferred)
        {
            watch.Unregister();
            if (result == SocketError.Success)
            {
                DotNetInternals.FinishOperationAsyncSuccess(args, transferred, SocketFlags.None);
            }
            else
            {
                DotNetInternals.FinishOperationAsyncFailure(args, result, transferred, SocketFlags.None);
            }
        }
    }
}
