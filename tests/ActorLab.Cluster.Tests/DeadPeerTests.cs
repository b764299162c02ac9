using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Akka.Actor;
using Akka.Remote;

namespace ActorLab.Cluster.Tests;

/// <summary>A killed process says no goodbye: its sockets just close. Remoting must notice that through the throttler.</summary>
public sealed class DeadPeerTests
{
    [Fact]
    public async Task Both_ends_drop_an_association_whose_socket_closes()
    {
        using var relay = new TcpListener(IPAddress.Loopback, 0);
        relay.Start();
        using var caller = Start();
        using var callee = Start();
        var (atCaller, atCallee) = (Listen(caller), Listen(callee));
        var address = ((ExtendedActorSystem)callee).Provider.DefaultAddress;

        caller.ActorSelection($"{address.WithPort(((IPEndPoint)relay.LocalEndpoint).Port)}/user").Tell("hello", ActorRefs.NoSender);
        using (var near = await relay.AcceptTcpClientAsync().WaitAsync(ToyCluster.Limit))
        using (var far = new TcpClient(address.Host!, address.Port!.Value))
        {
            _ = near.GetStream().CopyToAsync(far.GetStream());
            _ = far.GetStream().CopyToAsync(near.GetStream());
            Assert.IsType<AssociatedEvent>(await Next(atCaller));
            Assert.IsType<AssociatedEvent>(await Next(atCallee));
        }

        Assert.IsType<DisassociatedEvent>(await Next(atCaller));
        Assert.IsType<DisassociatedEvent>(await Next(atCallee));
    }

    private static ActorSystem Start() => ActorSystem.Create(NodeSystem.Name, $$"""
        akka { loglevel = OFF, stdout-loglevel = OFF, actor.provider = remote }
        akka.remote {
          flush-wait-on-shutdown = 100ms
          transport-failure-detector.acceptable-heartbeat-pause = 1h
          dot-netty.tcp {
            transport-class = "{{typeof(SocketTransport).AssemblyQualifiedName}}"
            hostname = "127.0.0.1", port = 0, applied-adapters = ["trttl"]
          }
        }
        """);

    private static ChannelReader<object> Listen(ActorSystem system)
    {
        var heard = Channel.CreateUnbounded<object>();
        system.EventStream.Subscribe(system.ActorOf(Props.Create(() => new Ear(heard.Writer))), typeof(AssociationEvent));
        return heard.Reader;
    }

    private static Task<object> Next(ChannelReader<object> heard) => heard.ReadAsync().AsTask().WaitAsync(ToyCluster.Limit);

    private sealed class Ear : ReceiveActor
    {
        public Ear(ChannelWriter<object> heard) => ReceiveAny(message => heard.TryWrite(message));
    }
}
