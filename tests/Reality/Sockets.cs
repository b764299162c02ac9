using System.Net;
using System.Net.Sockets;
using static Reality.Program;

namespace Reality;

/// <summary>TCP and its errors, on loopback.</summary>
public static class Sockets
{
    private static readonly IPEndPoint AnyPort = new(IPAddress.Loopback, 0);

    public static string A_port_that_is_bound_but_not_listening_refuses()
    {
        using var bound = New();
        bound.Bind(AnyPort);
        return $"{Try(() => New().Connect(bound.LocalEndPoint!))} {Try(() => New().ConnectAsync(bound.LocalEndPoint!).Wait())}";
    }

    public static string Binding_fails_for_a_taken_port_and_a_foreign_address()
    {
        using var listener = Listener();
        return $"{Try(() => New().Bind(listener.LocalEndPoint!))} {Try(() => New().Bind(IPEndPoint.Parse("192.0.2.1:0")))}";
    }

    public static string A_socket_without_a_peer_cannot_be_used() =>
        $"{Try(() => New().Send([1]))} {Try(() => New().Receive(new byte[1]))} {Try(() => New().Shutdown(SocketShutdown.Both))}";

    public static string Both_ends_agree_on_their_addresses()
    {
        using var pair = new Pair();
        return $"{pair.Near.LocalEndPoint!.Equals(pair.Far.RemoteEndPoint)} {pair.Far.LocalEndPoint!.Equals(pair.Near.RemoteEndPoint)}";
    }

    public static string A_half_closed_connection_still_carries_the_answer()
    {
        using var pair = new Pair();
        pair.Near.Send("ask"u8);
        pair.Near.Shutdown(SocketShutdown.Send);
        var asked = ReadAll(pair.Far);
        pair.Far.Send("answer"u8);
        pair.Far.Close();
        return $"{asked} {ReadAll(pair.Near)} {Try(() => pair.Near.Send([1]))}";
    }

    public static string Closing_with_unread_data_resets()
    {
        using var pair = new Pair();
        pair.Near.Send([1]);
        pair.Far.Poll(-1, SelectMode.SelectRead);
        pair.Far.Close();
        return $"{Try(() => ReadAll(pair.Near))} {Try(() => ReadAll(pair.Near))} {Try(() => pair.Near.Send([1]))}";
    }

    public static string Closing_without_lingering_resets()
    {
        using var pair = new Pair();
        pair.Far.LingerState = new LingerOption(true, 0);
        pair.Far.Close();
        return Try(() => ReadAll(pair.Near));
    }

    public static string The_first_write_to_a_closed_peer_succeeds()
    {
        using var pair = new Pair();
        pair.Far.Close();
        var first = $"{ReadAll(pair.Near)} {pair.Near.Send([1])}";
        SpinWait.SpinUntil(() => Try(() => pair.Near.Send([1])) != "1");
        return $"{first} {Try(() => pair.Near.Send([1]))}";
    }

    public static string A_read_times_out_or_would_block()
    {
        using var pair = new Pair();
        pair.Near.ReceiveTimeout = 20;
        pair.Far.Blocking = false;
        var polled = $"{pair.Far.Poll(1_000, SelectMode.SelectRead)} {pair.Far.Poll(0, SelectMode.SelectWrite)}";
        return $"{Try(() => pair.Near.Receive(new byte[1]))} {Try(() => pair.Far.Receive(new byte[1]))} {polled}";
    }

    public static string Peeking_and_an_empty_read_leave_the_data()
    {
        using var pair = new Pair();
        var empty = pair.Far.ReceiveAsync(Memory<byte>.Empty).AsTask();
        var wasWaiting = !empty.IsCompleted;
        pair.Near.Send([9]);
        var one = new byte[1];
        return $"{wasWaiting} {empty.Result} {pair.Far.Receive(one, SocketFlags.Peek)} {one[0]} {pair.Far.Available}";
    }

    public static string Buffers_fill_and_drain()
    {
        using var pair = new Pair();
        var (block, sent) = (new byte[1 << 16], 0L);
        pair.Near.Blocking = false;
        var error = SocketError.Success;
        while (error == SocketError.Success)
        {
            sent += pair.Near.Send(block, SocketFlags.None, out error);
        }

        pair.Near.Shutdown(SocketShutdown.Send);
        return $"{error} {ReadAll(pair.Far) == sent}";
    }

    public static string A_large_write_waits_for_its_reader()
    {
        using var pair = new Pair();
        pair.Near.SendBufferSize = pair.Far.ReceiveBufferSize = 1 << 16;
        var sending = pair.Near.SendAsync(new byte[1 << 22]);
        var wasWaiting = !sending.Wait(20);
        var reading = Task.Run(() => ReadAll(pair.Far));
        var sent = sending.Result;
        pair.Near.Close();
        return $"{wasWaiting} {sent} {reading.Result}";
    }

    public static string Cancelling_or_closing_ends_a_call_that_waits()
    {
        using var pair = new Pair();
        using var listener = Listener();
        var cancelled = Try(() => pair.Near.ReceiveAsync(new byte[1], new CancellationTokenSource(5).Token).AsTask().Wait());
        var (reading, accepting) = (pair.Near.ReceiveAsync(new byte[1]), listener.AcceptAsync());
        pair.Near.Close();
        listener.Close();
        return $"{cancelled} {Try(reading.Wait)} {Try(accepting.Wait)}";
    }

    public static string A_connect_that_does_not_block_is_seen_by_select()
    {
        using var listener = Listener();
        using var client = New();
        client.Blocking = false;
        _ = Try(() => client.Connect(listener.LocalEndPoint!));
        List<Socket> writable = [client];
        List<Socket> failed = [client];
        Socket.Select(null, writable, failed, -1);
        var error = client.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error);
        return $"{writable.Count} {failed.Count} {error} {client.Connected}";
    }

    public static string A_borrowed_handle_half_closes_the_same_socket()
    {
        using var pair = new Pair();
        using (var second = new Socket(new SafeSocketHandle(pair.Near.Handle, ownsHandle: false)))
        {
            second.Shutdown(SocketShutdown.Send);
        }

        pair.Far.Send([1]);
        return $"{ReadAll(pair.Far)} {pair.Near.Receive(new byte[1])}";
    }

    public static async Task<string> Kestrel_serves_a_client_that_connects_by_name()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(AnyPort));
        await using var app = builder.Build();
        app.Run(context => context.Request.Body.CopyToAsync(context.Response.Body));
        await app.StartAsync();
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var answer = await http.PostAsync($"http://localhost:{new Uri(app.Urls.Single()).Port}/", new StringContent("echo"));
        return $"{answer.StatusCode} {await answer.Content.ReadAsStringAsync()}";
    }

    private static Socket New() => new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    private static Socket Listener()
    {
        var listener = New();
        listener.Bind(AnyPort);
        listener.Listen();
        return listener;
    }

    /// <returns>How many bytes came before the end.</returns>
    private static long ReadAll(Socket socket)
    {
        var (block, total) = (new byte[1 << 16], 0L);
        while (socket.Receive(block) is > 0 and var count)
        {
            total += count;
        }

        return total;
    }

    private sealed class Pair : IDisposable
    {
        public Pair()
        {
            using var listener = Listener();
            Near.Connect(listener.LocalEndPoint!);
            Far = listener.Accept();
        }

        public Socket Near { get; } = New();

        public Socket Far { get; }

        public void Dispose()
        {
            Near.Dispose();
            Far.Dispose();
        }
    }
}
