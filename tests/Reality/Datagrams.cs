using System.Net;
using System.Net.Sockets;
using static Reality.Program;

namespace Reality;

/// <summary>UDP and its errors, on loopback.</summary>
public static class Datagrams
{
    private static readonly IPEndPoint AnyPort = new(IPAddress.Loopback, 0);

    public static string Each_datagram_is_received_by_itself_with_its_sender()
    {
        using var receiver = new UdpClient(AnyPort);
        using var sender = new UdpClient(AnyPort);
        sender.Send("ab"u8, PlaceOf(receiver));
        sender.Send([], 0, PlaceOf(receiver));
        sender.Send("cdef"u8, PlaceOf(receiver));
        IPEndPoint? from = null;
        var lengths = $"{receiver.Receive(ref from).Length} {receiver.Receive(ref from).Length}";
        return $"{lengths} {from.Equals(PlaceOf(sender))} {Try(() => receiver.Client.Receive(new byte[3]))} {receiver.Available}";
    }

    public static async Task<string> An_asynchronous_receive_gets_an_answer_back_to_a_sender_that_was_not_bound()
    {
        using var server = new UdpClient(AnyPort);
        using var client = new UdpClient();
        var receiving = server.ReceiveAsync();
        await client.SendAsync(new byte[] { 1, 2 }, PlaceOf(server));
        var asked = await receiving;
        await server.SendAsync(new byte[] { 3 }, asked.RemoteEndPoint);
        var answer = await client.ReceiveAsync();
        return $"{asked.Buffer.Length} {asked.RemoteEndPoint.Address} {answer.Buffer[0]} {answer.RemoteEndPoint.Equals(PlaceOf(server))}";
    }

    public static string Only_a_connected_socket_learns_that_nothing_listens()
    {
        using var other = new UdpClient(AnyPort);
        using var taken = new UdpClient(AnyPort);
        taken.Connect(PlaceOf(other)); // so it takes nothing from anybody else
        using var connected = new UdpClient { Client = { ReceiveTimeout = 10_000 } };
        using var unconnected = new UdpClient { Client = { ReceiveTimeout = 10 } };
        connected.Connect(PlaceOf(taken));
        connected.Send("a"u8);
        unconnected.Send("a"u8, PlaceOf(taken));
        return $"{Try(() => connected.Client.Receive(new byte[1]))} {Try(() => unconnected.Client.Receive(new byte[1]))}";
    }

    public static string Misuse_of_a_datagram_socket_fails()
    {
        using var bound = new UdpClient(AnyPort);
        var pending = bound.ReceiveAsync();
        var errors = $"{Try(() => new UdpClient(PlaceOf(bound)))} {Try(() => bound.Client.Send("a"u8))} "
            + Try(() => bound.Send(new byte[70_000], PlaceOf(bound)));
        bound.Close();
        return $"{errors} {Try(pending.Wait)}";
    }

    private static IPEndPoint PlaceOf(UdpClient client) => (IPEndPoint)client.Client.LocalEndPoint!;
}
