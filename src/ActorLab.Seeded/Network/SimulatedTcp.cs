namespace ActorLab.Seeded;

/// <summary>One direction between two machines.</summary>
internal sealed class Route
{
    public bool IsCut { get; set; }

    /// <summary>An optional fault. For each packet it returns the extra delay, or null to drop it.</summary>
    public Func<TimeSpan?>? Rule { get; set; }

    /// <summary>The packets that were sent into a cut.</summary>
    public long Stalled { get; set; }
}

/// <summary>
/// Connections between simulated processes, which behave like TCP: packets stay in order, wait while the route is cut, and a dead peer
/// resets. Processes with the same name are on the same machine, so a restarted node keeps its routes.
/// </summary>
internal sealed class SimulatedTcp
{
    /// <summary>How often a packet is sent again while its route is cut.</summary>
    public static readonly TimeSpan Retransmit = TimeSpan.FromMilliseconds(200);

    private readonly Dictionary<(string From, string To), Route> _routes = [];
    private readonly Dictionary<(string Machine, string Address), (SimulatedProcess Owner, Action<Connection>? Accept)> _listeners = [];
    private readonly TimeSpan _latency;
    private Dice _dice;

    public SimulatedTcp(World world)
    {
        World = world;
        _dice = world.DiceFor(1);
        _latency = TimeSpan.FromMicroseconds(200 << (int)_dice.Below(6));
    }

    public World World { get; }

    /// <summary>Told of each packet that has a label: when it is sent, and when it is delivered.</summary>
    public Action<Connection, Packet, bool>? Observer { get; set; }

    public IEnumerable<Route> Routes => _routes.Values;

    public Route RouteOf(string from, string to) => _routes.GetValueOrDefault((from, to)) ?? (_routes[(from, to)] = new Route());

    /// <summary>Draws the latency of one packet. Each seed has its own scale, from 0.2 to 6.4 ms.</summary>
    public TimeSpan Latency() => (_latency / 4) + _dice.UpTo(_latency);

    /// <param name="address">Tells the listeners of one machine apart.</param>
    /// <param name="accept">Runs in the calling process for each new connection; null to stop listening.</param>
    public void Listen(string address, Action<Connection>? accept) => _listeners[(World.Process.Name, address)] = (World.Process, accept);

    /// <summary>During a cut it fails at once, as on the lab's processes, and is not tried again.</summary>
    /// <returns>The calling process's end.</returns>
    /// <exception cref="IOException">Nobody listens there, or the route is cut.</exception>
    public async Task<Connection> Connect(string machine, string address)
    {
        var client = World.Process;
        await Task.Delay(TimeSpan.FromMilliseconds(1) + (2 * Latency())).ConfigureAwait(false);
        if (RouteOf(client.Name, machine).IsCut || RouteOf(machine, client.Name).IsCut)
        {
            RouteOf(client.Name, machine).Stalled++;
            throw new IOException("No route to host");
        }

        if (!_listeners.TryGetValue((machine, address), out var server) || server.Accept is null || server.Owner.IsDead)
        {
            throw new IOException("Connection refused");
        }

        var near = new Connection(this, client, server.Owner);
        World.Post(server.Owner, () => server.Accept(near.Peer));
        return near;
    }
}
