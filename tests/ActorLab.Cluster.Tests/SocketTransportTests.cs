using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Akka.Actor;
using Akka.Configuration;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace ActorLab.Cluster.Tests;

/// <summary>The transport against a bare socket.</summary>
public sealed class SocketTransportTests : IAsyncLifetime, IAssociationEventListener, IHandleEventListener
{
    private readonly ActorSystem _system = ActorSystem.Create("sockets", "akka { loglevel = OFF, stdout-loglevel = OFF }");
    private readonly TaskCompletionSource<AssociationHandle> _accepted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Channel<IHandleEvent> _events = Channel.CreateUnbounded<IHandleEvent>();
    private readonly TcpClient _peer = new() { NoDelay = true };
    private SocketTransport _transport = null!;
    private AssociationHandle _connection = null!;

    public async Task InitializeAsync()
    {
        var config = ConfigurationFactory.ParseString("hostname = 127.0.0.1, port = 0, backlog = 1, maximum-frame-size = 100000b, connection-timeout = 60s");
        _transport = new SocketTransport(_system, config);
        var (address, listener) = await _transport.Listen();
        listener.SetResult(this);
        await _peer.ConnectAsync(IPAddress.Loopback, address.Port!.Value);
        _connection = await _accepted.Task.WaitAsync(ToyCluster.Limit);
        _connection.ReadHandlerSource.SetResult(this);
    }

    public async Task DisposeAsync()
    {
        _peer.Dispose();
        await _transport.Shutdown();
        await _system.Terminate();
    }

    [Theory]
    [InlineData(3)]
    [InlineData(1 << 20)]
    public async Task Frames_arrive_whole_however_the_bytes_are_split(int chunk)
    {
        byte[][] payloads = [[1], [.. Enumerable.Range(0, 40_000).Select(i => (byte)i)], [2, 3]];
        foreach (var bytes in payloads.SelectMany(payload => BitConverter.GetBytes(payload.Length).Concat(payload)).Chunk(chunk))
        {
            await _peer.GetStream().WriteAsync(bytes);
        }

        foreach (var payload in payloads)
        {
            Assert.Equal(payload, Assert.IsType<InboundPayload>(await Next()).Payload.ToByteArray());
        }
    }

    [Theory]
    [InlineData(100_001)]
    [InlineData(-1)]
    public async Task A_length_beyond_the_limit_ends_the_connection(int length)
    {
        await _peer.GetStream().WriteAsync(BitConverter.GetBytes(length));

        await ExpectEnd();
        Assert.Equal(0, await _peer.GetStream().ReadAsync(new byte[1]).AsTask().WaitAsync(ToyCluster.Limit));
    }

    [Fact]
    public async Task Half_a_frame_is_not_delivered()
    {
        await _peer.GetStream().WriteAsync(new byte[] { 2, 0, 0, 0, 7 });
        _peer.Close();

        await ExpectEnd();
    }

    [Fact]
    public async Task A_peer_that_does_not_read_holds_the_sender_back_and_loses_nothing()
    {
        var frame = new byte[100_004];
        var taken = Enumerable.Range(0, 1000).TakeWhile(i => _connection.Write(ByteString.CopyFrom([(byte)i, .. new byte[99_999]]))).Count();

        Assert.InRange(taken, 1, 999);
        for (var i = 0; i < taken; i++)
        {
            await _peer.GetStream().ReadExactlyAsync(frame).AsTask().WaitAsync(ToyCluster.Limit);
            Assert.Equal((100_000, (byte)i), (BitConverter.ToInt32(frame), frame[4]));
        }
    }

    [Fact]
    public async Task The_last_frame_is_sent_before_the_connection_closes()
    {
        _connection.Write(ByteString.CopyFrom(7));
        _connection.Disassociate("the test is over", _system.Log);

        using var received = new MemoryStream();
        await _peer.GetStream().CopyToAsync(received).WaitAsync(ToyCluster.Limit);
        Assert.Equal([1, 0, 0, 0, 7], received.ToArray());
    }

    void IAssociationEventListener.Notify(IAssociationEvent ev) => _accepted.SetResult(((InboundAssociation)ev).Association);

    void IHandleEventListener.Notify(IHandleEvent ev) => _events.Writer.TryWrite(ev);

    private async Task ExpectEnd()
    {
        Assert.Equal(SocketConnection.Goodbye, Assert.IsType<InboundPayload>(await Next()).Payload);
        Assert.IsType<Disassociated>(await Next());
    }

    private Task<IHandleEvent> Next() => _events.Reader.ReadAsync().AsTask().WaitAsync(ToyCluster.Limit);
}
