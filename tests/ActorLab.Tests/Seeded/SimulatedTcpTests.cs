using System.Net;
using System.Net.Sockets;
using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>
/// What only a network of several hosts shows. The driver is the client of a server on n1. The suite in <c>fixtures/Reality</c> compares
/// the rest with real sockets.
/// </summary>
[Collection(nameof(PatchedRuntime))]
public sealed class SimulatedTcpTests(PatchedRuntime runtime)
{
    private const int Port = 80;

    [Fact]
    public Task Hosts_listen_on_the_same_port_and_keep_their_loopback_to_themselves() => runtime.Run(static async world =>
    {
        var servers = new[] { new Server(world, "n1"), new Server(world, "n2"), new Server(world, "n3", IPAddress.Loopback) };
        (await servers[1].Connect()).Send([2]);
        Assert.Equal(["", "2"], [await servers[0].ReadAfter(100), await servers[1].ReadAfter(0)]);
        Assert.Equal(SocketError.ConnectionRefused, await ErrorOf(servers[2].Connect()));
    });

    [Fact]
    public Task Some_writes_arrive_in_parts() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var client = await server.Connect();
        for (var write = 0; write < 200; write++)
        {
            client.Send(new byte[10]);
            await Task.Delay(50);
        }

        Assert.Equal(2_000, server.Lengths.Sum());
        Assert.InRange(server.Lengths.Count, 201, 250);
    });

    [Fact]
    public Task A_cut_holds_one_direction_until_it_heals() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var client = await server.Connect();
        server.Outbound.IsCut = true;
        client.Send([1]);
        Assert.Equal("1", await server.ReadAfter(100));
        server.Inbound.IsCut = true;
        client.Send([2]);
        Assert.Equal("1", await server.ReadAfter(5_000));
        server.Inbound.IsCut = false;
        client.Send([3]);
        client.Close();
        Assert.Equal("1 2 3 end", await server.ReadAfter(300));
        Assert.Equal(1, server.Inbound.Stalled);
    });

    [Fact]
    public Task A_reset_strikes_both_ends_and_leaves_other_hosts_alone() => runtime.Run(static async world =>
    {
        var calm = new Server(world, "n2");
        var struck = new Server(world);
        var other = await calm.Connect();
        var client = await struck.Connect();
        var reading = client.ReceiveAsync(new byte[1]);
        SimulatedNetwork.Current.SetResetting("n1", isResetting: true);
        await Task.Delay(50);
        for (var write = 0; write < 100 && !reading.IsCompleted; write++)
        {
            client.Send([1], SocketFlags.None, out _);
            other.Send([2]);
            await Task.Delay(50);
        }

        Assert.Equal(SocketError.ConnectionReset, await ErrorOf(reading));
        Assert.EndsWith("ConnectionReset", await struck.ReadAfter(10), StringComparison.Ordinal);
        Assert.Matches("^(2 ?)*$", await calm.ReadAfter(0));
        Assert.Equal(1, SimulatedNetwork.Current.HostNamed("n1").Resets);
    });

    [Fact]
    public Task A_vanished_host_is_not_noticed_until_data_reaches_it_after_its_return() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var client = await server.Connect();
        var reading = client.ReceiveAsync(new byte[1]);
        server.Vanish();
        await Task.Delay(TimeSpan.FromHours(3));
        SimulatedNetwork.Current.HostNamed("n1").IsGone = false;
        await Task.Delay(TimeSpan.FromHours(3));
        Assert.False(reading.IsCompleted);
        client.Send([1]);
        Assert.Equal(SocketError.ConnectionReset, await ErrorOf(reading.WaitAsync(TimeSpan.FromSeconds(1))));
    });

    /// <summary>The figure of tcp_retries2 in Linux's ip-sysctl documentation is 924.6 s.</summary>
    [Fact]
    public Task Data_for_a_vanished_host_times_out_as_on_Linux() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var client = await server.Connect();
        server.Vanish();
        client.Send([1]);
        Assert.Equal(SocketError.TimedOut, await ErrorOf(client.ReceiveAsync(new byte[1])));
        Assert.InRange(world.Now.TotalSeconds, 924.6, 924.8);
        Assert.Equal(SocketError.TimedOut, await ErrorOf(server.Connect()));
    });

    [Fact]
    public Task Keep_alive_gives_up_on_a_vanished_host_after_its_idle_time_and_its_probes() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var client = await server.Connect();
        client.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        client.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 10);
        client.SetRawSocketOption(6, 5, BitConverter.GetBytes(2)); // TCP_KEEPINTVL
        await Task.Delay(4_000);
        server.Vanish();
        Assert.Equal(SocketError.TimedOut, await ErrorOf(client.ReceiveAsync(new byte[1])));
        Assert.InRange(world.Now.TotalSeconds, 10 + (9 * 2), 28.1);
    });

    [Fact]
    public Task A_forward_takes_its_port_on_any_host_and_leaves_other_clients_alone() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var network = SimulatedNetwork.Current;
        var address = new IPEndPoint(network.HostNamed("n1").Address, Port);
        network.Forwards.Add(new(address, "StackExchange.Redis"));
        using var byPort = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var stranger = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await byPort.ConnectAsync("cache.example", Port);
        byPort.Send([1]);
        Assert.Equal("1", await server.ReadAfter(100));
        Assert.Equal(SocketError.ConnectionRefused, await ErrorOf(stranger.ConnectAsync("cache.example", Port + 1)));
    });

    [Fact]
    public Task A_delayed_packet_holds_up_later_ones() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var client = await server.Connect();
        server.Inbound.Delay = new Queue<TimeSpan>([TimeSpan.Zero, TimeSpan.FromSeconds(1), TimeSpan.Zero]).Dequeue;
        for (byte number = 1; number <= 3; number++)
        {
            client.Send([number]);
        }

        Assert.Equal("1", await server.ReadAfter(999));
        Assert.Equal("1 2 3", await server.ReadAfter(100));
    });

    [Fact]
    public Task An_attempt_to_connect_waits_through_a_cut_as_on_Linux() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        server.Outbound.IsCut = true;
        world.After(TimeSpan.FromSeconds(4), world.Driver, () => server.Outbound.IsCut = false);
        await server.Connect();
        Assert.Equal(7, (int)world.Now.TotalSeconds);
        server.Inbound.IsCut = true;
        Assert.Equal(SocketError.TimedOut, await ErrorOf(server.Connect()));
        Assert.Equal(7 + 127, (int)world.Now.TotalSeconds);
    });

    [Fact]
    public Task A_kill_ends_connections_and_frees_the_port() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var client = await server.Connect();
        await Task.Delay(100);
        server.Process.Exit(SimulatedProcess.Killed);
        Assert.Equal(0, await client.ReceiveAsync(new byte[1]));
        Assert.Equal(SocketError.ConnectionRefused, await ErrorOf(server.Connect()));
        await new Server(world).Connect();
    });

    [Fact]
    public Task A_paused_process_is_connected_to_and_a_reset_loses_what_it_has_not_read() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        server.Process.Pause();
        var client = await server.Connect();
        client.Send([1]);
        client.Close(0);
        await Task.Delay(100);
        server.Process.Resume();
        Assert.Equal("ConnectionReset", await server.ReadAfter(100));
    });

    [Fact]
    public Task A_host_outside_refuses_and_is_noted_with_the_code_that_asked() => runtime.Run(static async _ =>
    {
        using var http = new HttpClient();
        await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync("https://logs.example/"));
        var (address, caller) = Assert.Single(SimulatedNetwork.Current.Missing);
        Assert.Equal("logs.example:443", address);
        Assert.Contains("through HttpClient.GetAsync", caller, StringComparison.Ordinal);
    });

    private static async Task<SocketError> ErrorOf(Task call) => (await Assert.ThrowsAsync<SocketException>(() => call)).SocketErrorCode;

    private sealed class Server
    {
        private readonly List<string> _read = [];

        public Server(World world, string name = "n1", IPAddress? address = null)
        {
            Process = new SimulatedProcess(world, name);
            Inbound = SimulatedNetwork.Current.RouteOf(world.Driver.Name, name);
            Outbound = SimulatedNetwork.Current.RouteOf(name, world.Driver.Name);
            world.As(Process, () => _ = Serve(new TcpListener(address ?? IPAddress.Any, Port)));
        }

        public SimulatedProcess Process { get; }

        public Route Inbound { get; }

        public Route Outbound { get; }

        public List<int> Lengths { get; } = [];

        public async Task<Socket> Connect()
        {
            var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await client.ConnectAsync(Process.Name, Port);
            return client;
        }

        public void Vanish()
        {
            SimulatedNetwork.Current.HostNamed(Process.Name).Vanish();
            Process.Exit(SimulatedProcess.Killed);
        }

        public async Task<string> ReadAfter(int virtualMillis)
        {
            await Task.Delay(virtualMillis);
            return string.Join(' ', _read);
        }

        private async Task Serve(TcpListener listener)
        {
            listener.Start();
            var connection = await listener.AcceptSocketAsync();
            var block = new byte[100];
            try
            {
                while (await connection.ReceiveAsync(block) is > 0 and var count)
                {
                    Lengths.Add(count);
                    _read.AddRange(block.Take(count).Select(one => $"{one}"));
                }

                _read.Add("end");
            }
            catch (SocketException e)
            {
                _read.Add($"{e.SocketErrorCode}");
            }
        }
    }
}
