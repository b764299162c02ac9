using System.Net.Sockets;

namespace ActorLab.Seeded;

/// <summary>One end of a TCP connection, or a listener.</summary>
public sealed partial class TcpSocket(SimulatedNetwork network, SimulatedProcess owner, AddressFamily family)
    : SimulatedSocket(network, owner, family)
{
    private readonly Queue<ReadOnlyMemory<byte>> _inbox = new();
    private Wire? _outbound;
    private Wire? _inbound;
    private int _taken;
    private bool _hasSentEnd;
    private bool _isAtEnd;
    private bool _isBroken;

    public override SocketType Type => SocketType.Stream;

    /// <summary>How many more bytes it takes before its peer must wait.</summary>
    public int Room => IsClosed ? int.MaxValue : Math.Max(0, Option(SocketOptionLevel.Socket, SocketOptionName.ReceiveBuffer) - Available);

    public override bool IsReadable => IsListening ? _backlog.Count > 0 || IsClosed : Available > 0 || _isAtEnd || HasFailed;

    public override bool IsWritable => HasFailed || (_outbound is not null && (_hasSentEnd || SendRoom > 0));

    private bool HasFailed => IsClosed || _isBroken || HasError;

    private int SendRoom => Option(SocketOptionLevel.Socket, SocketOptionName.SendBuffer) - _outbound!.Unsent;

    /// <summary>Takes as many bytes as its buffer has room for.</summary>
    public override SocketError Send(ReadOnlySpan<byte> bytes, out int count)
    {
        count = 0;
        var error = IsClosed ? SocketError.OperationAborted
            : HasError ? TakeError()
            : _outbound is null || _isBroken || _hasSentEnd ? SocketError.Shutdown
            : SendRoom <= 0 && bytes.Length > 0 ? SocketError.WouldBlock
            : SocketError.Success;
        if (error == SocketError.Success && bytes.Length > 0)
        {
            count = Math.Min(bytes.Length, SendRoom);
            _outbound!.Write(bytes[..count]);
        }

        return error;
    }

    /// <summary>With an empty buffer, it succeeds when there is something to read.</summary>
    public override SocketError Receive(Span<byte> into, bool peeks, out int count)
    {
        count = 0;
        if (Available == 0)
        {
            return IsClosed ? SocketError.OperationAborted
                : _isAtEnd ? SocketError.Success
                : HasError ? TakeError()
                : _isBroken ? SocketError.Success
                : _outbound is null && !IsConnecting ? SocketError.NotConnected
                : SocketError.WouldBlock;
        }

        var skipped = _taken;
        foreach (var packet in _inbox)
        {
            var length = Math.Min(packet.Length - skipped, into.Length - count);
            packet.Span.Slice(skipped, length).CopyTo(into[count..]);
            count += length;
            skipped = 0;
            if (count == into.Length)
            {
                break;
            }
        }

        Take(peeks ? 0 : count);
        return SocketError.Success;
    }

    public override SocketError Shutdown(SocketShutdown how)
    {
        if (_outbound is null)
        {
            return SocketError.NotConnected;
        }

        if (how != SocketShutdown.Receive && !_hasSentEnd && !_isBroken)
        {
            _hasSentEnd = true;
            _outbound.End();
        }

        _isAtEnd |= how != SocketShutdown.Send;
        Changed();
        return SocketError.Success;
    }

    /// <summary>Closing with unread data resets the connection.</summary>
    public override void Close(bool isAbortive)
    {
        if (IsClosed || World.IsOver)
        {
            return;
        }

        if (isAbortive || Available > 0 || Linger is { Enabled: true, LingerTime: 0 })
        {
            SendReset();
        }
        else
        {
            Shutdown(SocketShutdown.Send);
        }

        IsClosed = true;
        Host.Sockets.Remove(this);
        Take(Available);
        while (_backlog.TryDequeue(out var unaccepted))
        {
            unaccepted.Close(isAbortive: true);
        }

        Changed();
    }

    public void Arrive(Packet packet)
    {
        LastHeardAt = World.Now;
        switch (packet.Kind)
        {
            case PacketKind.Data or PacketKind.End when _remains is not null:
                _remains.Swallow();
                break;
            case PacketKind.Data when IsClosed:
                SendReset();
                break;
            case PacketKind.Data when !_isBroken:
                _inbox.Enqueue(packet.Bytes);
                Available += packet.Bytes.Length;
                break;
            case PacketKind.End when !_isBroken || !HasError:
                _isAtEnd = true;
                break;
            case PacketKind.Reset:
                Break(SocketError.ConnectionReset);
                return;
            default:
                break; // the connection is gone
        }

        Changed();
    }

    protected override bool KeepsPortFrom(SimulatedSocket other) => Remote is null;

    private void SendReset()
    {
        if (!_isBroken)
        {
            _isBroken = true;
            _outbound?.Reset();
        }
    }

    private void Take(int count)
    {
        Available -= count;
        for (_taken += count; _inbox.TryPeek(out var first) && first.Length <= _taken; _inbox.Dequeue())
        {
            _taken -= first.Length;
        }

        _inbound?.Resume();
    }
}
