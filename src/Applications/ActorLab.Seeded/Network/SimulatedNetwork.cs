using System.Net;
using System.Net.Sockets;

namespace ActorLab.Seeded;

/// <summary>The hosts of a run, their names, and the routes between them. Processes with the same name are on the same host.</summary>
public sealed class SimulatedNetwork
{
    /// <summary>No process has a file with so high a number, so a call that no hook catches fails, and reaches nothing real.</summary>
    public const int FirstDescriptor = 0x4000_0000;

    /// <summary>Every simulated process trusts a certificate with this subject.</summary>
    public const string TrustedSubject = "CN=localhost, O=ActorLab";

    private const int MaxOutside = 250;

    private static readonly TimeSpan LoopbackLatency = TimeSpan.FromMicroseconds(20);
    private static SimulatedNetwork? _last;

    private readonly OrderedDictionary<string, Host> _hosts = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<(string From, string To), Route> _routes = [];
    private readonly Dictionary<SafeSocketHandle, SimulatedSocket> _sockets = [];
    private readonly List<SimulatedSocket> _byDescriptor = [];
    private readonly HashSet<SafeSocketHandle> _borrowed = [];
    private readonly List<string> _outsideNames = [];
    private readonly Dictionary<string, string> _callers = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string?> _clients = new(StringComparer.OrdinalIgnoreCase);
    private readonly OrderedDictionary<(Host? Loopback, string Name, int Port), string> _refused = [];
    private readonly TimeSpan _latency;
    private Dice _dice;
    private Dice _resets;

    private SimulatedNetwork(World world)
    {
        World = world;
        _dice = world.DiceFor(DiceStream.NetworkLatency);
        _resets = world.DiceFor(DiceStream.Resets);
        _latency = TimeSpan.FromMicroseconds(200 << (int)_dice.Below(6));
    }

    /// <summary>The network of the run that is under way.</summary>
    public static SimulatedNetwork Current => _last?.World == World.Current ? _last : _last = new SimulatedNetwork(World.Current);

    public World World { get; }

    /// <summary>The servers that take connections which nothing else would serve.</summary>
    public List<Forward> Forwards { get; } = [];

    public IEnumerable<Route> Routes => _routes.Values;

    /// <summary>
    /// Where programs tried to connect to and nothing is simulated, each with the code that tried, as <see cref="Caller"/> says it.
    /// </summary>
    public IEnumerable<(string Address, string Caller)> Missing => _refused
        .Where(one => one.Key.Loopback?.ServedPorts.Contains(one.Key.Port) != true)
        .Select(one => (Address: $"{one.Key.Name}:{one.Key.Port}", Caller: one.Value)).DistinctBy(one => one.Address);

    /// <summary>Adds the host if it is new.</summary>
    public Host HostNamed(string name) => _hosts.GetValueOrDefault(name) ?? (_hosts[name] = new Host(name, _hosts.Count + 1));

    /// <returns>Null for an address outside the simulation.</returns>
    public Host? HostAt(IPAddress address, Host asker) =>
        IPAddress.IsLoopback(address) || SimulatedSocket.IsAny(address) ? asker : _hosts.Values.FirstOrDefault(host => host.Owns(address));

    public Route RouteOf(string from, string to) => _routes.GetValueOrDefault((from, to)) ?? (_routes[(from, to)] = new Route());

    public bool IsCutBetween(Host one, Host other) => RouteOf(one.Name, other.Name).IsCut || RouteOf(other.Name, one.Name).IsCut;

    /// <summary>When resets begin, they take half of a host's connections. After that, each packet may take its own.</summary>
    public void SetResetting(string name, bool isResetting)
    {
        var host = HostNamed(name);
        host.IsResetting = isResetting;
        foreach (var socket in host.Connections.Where(_ => isResetting && _resets.Chance(0.5)))
        {
            host.Resets++;
            socket.ResetBothEnds();
        }
    }

    /// <summary>Draws whether a packet is lost, and resets its connection instead.</summary>
    public bool TryReset(TcpSocket from, Host to)
    {
        var struck = from.Host.IsResetting ? from.Host : to;
        if (!struck.IsResetting || !from.LeadsOutOfHost || !_resets.Chance(0.25))
        {
            return false;
        }

        struck.Resets++;
        from.ResetBothEnds();
        return true;
    }

    /// <summary>Every name has an address. Those outside the simulation get one of the range for tests, where nothing listens.</summary>
    public IPAddress Resolve(string name)
    {
        name = name.TrimEnd('.').ToLowerInvariant();
        if (name == "localhost" || name.EndsWith(".localhost", StringComparison.Ordinal))
        {
            return IPAddress.Loopback;
        }

        if (name.Length == 0 || name == World.Process.Name || _hosts.ContainsKey(name))
        {
            return HostNamed(name.Length == 0 ? World.Process.Name : name).Address;
        }

        if (!_outsideNames.Contains(name) && _outsideNames.Count < MaxOutside)
        {
            _outsideNames.Add(name);
        }

        return new IPAddress([198, 18, 0, (byte)(_outsideNames.IndexOf(name) + 1)]);
    }

    /// <returns>Null if it has none.</returns>
    public string? NameOf(IPAddress address) => IPAddress.IsLoopback(address) ? "localhost"
        : address.GetAddressBytes() is [198, 18, 0, var place] ? _outsideNames.ElementAtOrDefault(place - 1)
        : _hosts.Values.FirstOrDefault(host => host.Owns(address))?.Name;

    /// <summary>Notes the code that asks for a host. By the time that a client connects, that code is seldom on the stack.</summary>
    /// <param name="name">A name or an address.</param>
    /// <param name="port">Null if it is not known yet.</param>
    public void NoteCaller(string name, int? port)
    {
        var key = $"{name}:{port}";
        var isServed = port is { } number && name is "localhost" or "127.0.0.1"
            && HostNamed(World.Process.Name).ServedPorts.Contains(number);
        if (!isServed && !_hosts.ContainsKey(name) && !_callers.ContainsKey(key) && _callers.Count < MaxOutside)
        {
            _callers[key] = HookSwitch.Outside(Caller.Here);
        }
    }

    /// <summary>Notes which library connects to a name, in case a <see cref="Forward"/> is for its connections.</summary>
    public void NoteClient(EndPoint? to)
    {
        if (Forwards.Count > 0 && to is DnsEndPoint { Host: var name, Port: var port } && _clients.Count < MaxOutside)
        {
            var key = $"{name.TrimEnd('.')}:{port}";
            _clients[key] = _clients.GetValueOrDefault(key) ?? HookSwitch.Outside(Caller.OfSocket);
        }
    }

    /// <summary>Where a connection to an address really goes.</summary>
    public IPEndPoint DestinationOf(Host from, IPEndPoint to)
    {
        if (Forwards.Count == 0 || IsServed(from, to))
        {
            return to;
        }

        if (Forwards.Find(forward => forward.To.Port == to.Port) is { } byPort)
        {
            return byPort.To;
        }

        var client = _clients.GetValueOrDefault($"{NameOf(to.Address)}:{to.Port}") ?? HookSwitch.Outside(Caller.OfSocket);
        return Forwards.Find(forward => forward.Clients.Contains(client))?.To ?? to;
    }

    /// <summary>Notes an attempt to connect, unless it is for another host of the simulation.</summary>
    public void NoteAttempt(Host from, IPEndPoint to)
    {
        var isLocal = IPAddress.IsLoopback(to.Address);
        var name = NameOf(to.Address) ?? $"{to.Address}";
        var key = (isLocal ? from : null, name, to.Port);
        if (IsServed(from, to) || _refused.ContainsKey(key) || _refused.Count >= MaxOutside)
        {
            return;
        }

        string[] known = [$"{name}:{to.Port}", $"{to.Address}:{to.Port}", $"{name}:"];
        _refused[key] = known.Select(_callers.GetValueOrDefault).FirstOrDefault(one => one is not null) ?? HookSwitch.Outside(Caller.Here);
    }

    /// <summary>Draws the latency of one packet. Each seed has its own scale, from 0.2 to 6.4 ms.</summary>
    public TimeSpan Latency(Host from, Host? to) =>
        from == to ? LoopbackLatency : (_latency / 4) + _dice.UpTo(_latency) + World.Scheduler.LagOf(from.Name, to?.Name ?? "");

    /// <summary>Now and then a write arrives in two parts. The draws do not depend on the length, which TLS varies by itself.</summary>
    /// <returns>The length of the first part.</returns>
    public int Split(int length) => _dice.Below(16) == 0 ? 1 + (int)_dice.Below(Math.Max(1, length - 1)) : length;

    public SafeSocketHandle HandleFor(SimulatedSocket socket)
    {
        using var outside = new HookSwitch.Off();
        var handle = new SafeSocketHandle(FirstDescriptor + _byDescriptor.Count, ownsHandle: true);
        _byDescriptor.Add(socket);
        _sockets[handle] = socket;
        return handle;
    }

    /// <summary>Makes a further handle stand for the socket with this descriptor.</summary>
    /// <returns>False if no simulated socket has it.</returns>
    public bool TryShare(SafeSocketHandle handle, nint descriptor, bool owns)
    {
        if (_byDescriptor.ElementAtOrDefault((int)descriptor - FirstDescriptor) is not { } socket)
        {
            return false;
        }

        _sockets[handle] = socket;
        _borrowed.UnionWith(owns ? [] : [handle]);
        return true;
    }

    /// <summary>Whether closing this handle leaves its socket open.</summary>
    public bool IsBorrowed(SafeSocketHandle handle) => _borrowed.Contains(handle);

    /// <summary>A socket that .NET has kept from an earlier run is closed.</summary>
    public SimulatedSocket SocketOf(SafeSocketHandle handle)
    {
        if (!_sockets.TryGetValue(handle, out var socket))
        {
            socket = _sockets[handle] = new TcpSocket(this, World.Process, AddressFamily.InterNetwork);
            socket.Close(isAbortive: true);
        }

        return socket;
    }

    private bool IsServed(Host from, IPEndPoint to) =>
        IPAddress.IsLoopback(to.Address) ? from.ServedPorts.Contains(to.Port) : HostAt(to.Address, from) is not null;
}
