using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Configuration;
using Akka.Remote.Transport;

namespace ActorLab.Cluster.Tests;

[Trait("Tier", "CI")]
public sealed class SilentConnectionTests : IAssociationEventListener, IHandleEventListener
{
    private readonly TaskCompletionSource _heard = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _heardAgain = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [Fact]
    public async Task A_caller_without_a_first_frame_is_closed_after_the_timeout_and_a_quiet_peer_is_not()
    {
        using var system = ActorSystem.Create("silence", "akka { loglevel = OFF, stdout-loglevel = OFF }");
        var transport = new SocketTransport(
            system, ConfigurationFactory.ParseString("hostname = 127.0.0.1, port = 0, backlog = 4, maximum-frame-size = 100b, connection-timeout = 3s"));
        var (address, listener) = await transport.Listen();
        try
        {
            // Nothing is accepted yet, so the peer's frame is there before its time begins to run.
            using var peer = await Call([1, 0, 0, 0, 1]);
            listener.SetResult(this);
            await _heard.Task.WaitAsync(ToyCluster.Limit);
            using var silent = await Call([]);
            using var halting = await Call([2, 0, 0, 0, 7]);

            Assert.Equal(0, await silent.ReceiveAsync(new byte[1]).WaitAsync(ToyCluster.Limit));
            Assert.Equal(0, await halting.ReceiveAsync(new byte[1]).WaitAsync(ToyCluster.Limit));
            await peer.SendAsync(new byte[] { 1, 0, 0, 0, 2 });
            await _heardAgain.Task.WaitAsync(ToyCluster.Limit);
        }
        finally
        {
            await transport.Shutdown();
        }

        async Task<Socket> Call(byte[] bytes)
        {
            var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(IPAddress.Loopback, address.Port!.Value);
            await socket.SendAsync(bytes);
            return socket;
        }
    }

    void IAssociationEventListener.Notify(IAssociationEvent ev) => ((InboundAssociation)ev).Association.ReadHandlerSource.SetResult(this);

    void IHandleEventListener.Notify(IHandleEvent ev)
    {
        if (ev is InboundPayload { Payload: [var number] })
        {
            (number == 1 ? _heard : _heardAgain).SetResult();
        }
    }
}
