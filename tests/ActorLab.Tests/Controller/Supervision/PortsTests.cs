using System.Net;
using System.Net.Sockets;
using ActorLab.Controller;

namespace ActorLab.Tests.Lab;

public sealed class PortsTests
{
    [Fact]
    public void A_chosen_port_is_not_chosen_again_while_nothing_listens_on_it()
    {
        var port = Ports.Free(1)[0];

        Assert.True(Ports.CanListen(port));
        Assert.False(Ports.TryClaim(port));
    }

    [Fact]
    public void A_node_can_listen_on_a_chosen_port()
    {
        var port = Ports.Free(1)[0];
        using var node = new TcpListener(IPAddress.Loopback, port);

        node.Start();

        Assert.False(Ports.CanListen(port));
    }

    [Fact]
    public void The_port_of_another_program_is_not_chosen()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();

        Assert.False(Ports.TryClaim(((IPEndPoint)other.LocalEndpoint).Port));
    }
}
