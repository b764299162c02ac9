using System.Buffers;
using System.Buffers.Binary;
using System.Threading.Channels;
using Akka.Event;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace ActorLab.Cluster;

/// <summary>One connection of <see cref="SocketTransport"/>. A frame is its length (four bytes, little-endian) and its payload.</summary>
internal sealed class SocketConnection(AkkaAddress local, AkkaAddress remote, Stream stream, int maxFrame, ILoggingAdapter log)
    : AssociationHandle(local, remote)
{
    private const int HeaderBytes = sizeof(int);
    private const int ReadBufferBytes = 32 << 10;
    private const int MaxUnsentBytes = 16 << 20;

    /// <summary>How long a closing connection waits for a peer that does not read.</summary>
    private static readonly TimeSpan Linger = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Akka's DISASSOCIATE packet. Its throttler swallows the news that a socket has closed, but passes packets on unless the link is cut.
    /// Without this one, remoting would keep the endpoints of a dead peer, and later close its successor's connection together with them.
    /// </summary>
    internal static readonly ByteString Goodbye = ByteString.CopyFrom(0x12, 0x02, 0x08, 0x02);

    // With synchronous continuations, the thread that writes a frame also sends it unless the socket is full. No thread is woken.
    private readonly Channel<ByteString> _unsent = Channel.CreateUnbounded<ByteString>(new() { SingleReader = true, AllowSynchronousContinuations = true });
    private readonly CancellationTokenSource _abandoned = new();
    private int _unsentBytes;

    /// <summary>Sends and receives until either end closes the connection.</summary>
    /// <param name="patience">How long the peer may take over its first frame. Akka's throttler would wait for it for ever.</param>
    public async Task Run(TimeSpan patience)
    {
        var first = await Task.WhenAny(Send(), Receive(patience)).ConfigureAwait(false);
        _unsent.Writer.TryComplete();
        await stream.DisposeAsync().ConfigureAwait(false);
        await first.ConfigureAwait(false);
    }

    /// <returns>False if the frame was not taken; Akka then offers it again later.</returns>
    public override bool Write(ByteString payload)
    {
        if (Volatile.Read(ref _unsentBytes) > MaxUnsentBytes)
        {
            return false;
        }

        Interlocked.Add(ref _unsentBytes, payload.Length);
        return _unsent.Writer.TryWrite(payload);
    }

    [Obsolete("Akka calls this from the overload that takes a reason.")]
    public override void Disassociate()
    {
        _unsent.Writer.TryComplete();
        _abandoned.CancelAfter(Linger);
    }

    private async Task Send()
    {
        try
        {
            await foreach (var payload in _unsent.Reader.ReadAllAsync().ConfigureAwait(false))
            {
                var frame = ArrayPool<byte>.Shared.Rent(HeaderBytes + payload.Length);
                BinaryPrimitives.WriteInt32LittleEndian(frame, payload.Length);
                payload.CopyTo(frame, HeaderBytes);
                await stream.WriteAsync(frame.AsMemory(0, HeaderBytes + payload.Length), _abandoned.Token).ConfigureAwait(false);
                ArrayPool<byte>.Shared.Return(frame);
                Interlocked.Add(ref _unsentBytes, -payload.Length);
            }
        }
        catch (Exception error) when (SocketTransport.IsNetworkFailure(error))
        {
            log.Debug("Cannot send to {Peer}: {Reason}", RemoteAddress, error.Message);
        }
    }

    private async Task Receive(TimeSpan patience)
    {
        var akka = await ReadHandlerSource.Task.ConfigureAwait(false);
        try
        {
            var input = new BufferedStream(stream, ReadBufferBytes);
            var header = new byte[HeaderBytes];
            using var firstFrame = new CancellationTokenSource(patience);
            for (var deadline = firstFrame.Token; ; deadline = CancellationToken.None)
            {
                await input.ReadExactlyAsync(header, deadline).ConfigureAwait(false);
                var length = BinaryPrimitives.ReadUInt32LittleEndian(header);
                if (length > maxFrame)
                {
                    throw new InvalidDataException($"It announced a frame of {length} bytes, and the limit is {maxFrame}.");
                }

                var payload = GC.AllocateUninitializedArray<byte>((int)length);
                await input.ReadExactlyAsync(payload, deadline).ConfigureAwait(false);
                await RunQueue.Enter();
                akka.Notify(new InboundPayload(UnsafeByteOperations.UnsafeWrap(payload)));
            }
        }
        catch (Exception error) when (SocketTransport.IsNetworkFailure(error))
        {
            log.Debug("The connection with {Peer} ended: {Reason}", RemoteAddress, error.Message);
        }
        finally
        {
            akka.Notify(new InboundPayload(Goodbye));
            akka.Notify(new Disassociated(DisassociateInfo.Unknown));
        }
    }
}
