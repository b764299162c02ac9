using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>The driver is the client of a server that notes what it reads.</summary>
[Collection(nameof(PatchedRuntime))]
public sealed class SimulatedTcpTests(PatchedRuntime runtime)
{
    [Fact]
    public Task Packets_arrive_in_order_and_then_the_end() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var connection = await server.Connect();
        for (byte number = 1; number <= 9; number++)
        {
            connection.Write([number], null);
        }

        connection.Close();
        Assert.False(connection.Write([0], null));
        Assert.Equal("1 2 3 4 5 6 7 8 9 end", await server.ReadAfter(100));
    });

    [Fact]
    public Task A_cut_holds_packets_until_it_heals() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var connection = await server.Connect();
        server.Inbound.IsCut = true;
        connection.Write([1], null);
        Assert.Equal("", await server.ReadAfter(5_000));
        server.Inbound.IsCut = false;
        connection.Write([2], null);
        Assert.Equal("1 2", await server.ReadAfter(300));
        Assert.Equal(1, server.Inbound.Stalled);
    });

    [Fact]
    public Task A_cut_has_one_direction() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var connection = await server.Connect();
        server.Outbound.IsCut = true;
        connection.Write([1], null);
        Assert.Equal("1", await server.ReadAfter(100));
    });

    [Fact]
    public Task A_delayed_packet_holds_up_later_ones_and_a_dropped_one_does_not() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var connection = await server.Connect();
        server.Inbound.Rule = new Queue<TimeSpan?>([null, TimeSpan.Zero, TimeSpan.FromSeconds(1), TimeSpan.Zero]).Dequeue;
        for (byte number = 1; number <= 4; number++)
        {
            connection.Write([number], null);
        }

        Assert.Equal("2", await server.ReadAfter(999));
        Assert.Equal("2 3 4", await server.ReadAfter(100));
    });

    [Fact]
    public Task A_dead_peer_ends_its_connections_and_refuses_new_ones() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        var connection = await server.Connect();
        var read = new TaskCompletionSource<byte[]?>();
        connection.Read(read.SetResult);
        server.Process.Exit(SimulatedProcess.Killed);
        Assert.Null(await read.Task);
        Assert.Equal("Connection refused", (await Assert.ThrowsAsync<IOException>(server.Connect)).Message);
    });

    [Fact]
    public Task No_connection_is_made_across_a_cut_in_either_direction() => runtime.Run(static async world =>
    {
        var server = new Server(world);
        foreach (var route in new[] { server.Inbound, server.Outbound })
        {
            route.IsCut = true;
            Assert.Equal("No route to host", (await Assert.ThrowsAsync<IOException>(server.Connect)).Message);
            route.IsCut = false;
        }
    });

    private sealed class Server
    {
        private readonly SimulatedTcp _network;
        private readonly List<string> _read = [];

        public Server(World world)
        {
            _network = new SimulatedTcp(world);
            Process = new SimulatedProcess(world, "n1");
            world.As(Process, () => _network.Listen("port", Accept));
        }

        public SimulatedProcess Process { get; }

        public Route Inbound => _network.RouteOf(_network.World.Driver.Name, Process.Name);

        public Route Outbound => _network.RouteOf(Process.Name, _network.World.Driver.Name);

        public Task<Connection> Connect() => _network.Connect(Process.Name, "port");

        public async Task<string> ReadAfter(int virtualMillis)
        {
            await Task.Delay(virtualMillis);
            return string.Join(' ', _read);
        }

        private void Accept(Connection connection) => connection.Read(bytes => _read.Add(bytes is null ? "end" : $"{bytes[0]}"));
    }
}
