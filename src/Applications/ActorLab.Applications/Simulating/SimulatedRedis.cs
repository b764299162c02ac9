using System.Net;
using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The private Redis as a host of one run. Its server is a simulated process: see <see cref="RedisProgram"/>.</summary>
internal sealed class SimulatedRedis
{
    /// <summary>What the server prints when it listens.</summary>
    private const string Ready = "ready";

    private static readonly string[] Clients =
        ["StackExchange.Redis", "RESPite", "Pipelines.Sockets.Unofficial", "ServiceStack.Redis", "FreeRedis", "CSRedisCore"];

    private readonly World _world = World.Current;
    private readonly SimulatedHosts _hosts;
    private readonly RunRecording _recording;
    private readonly Dictionary<RedisTrouble, TimeSpan> _troubles = [];
    private SimulatedProcess? _server;
    private long _struck;

    public SimulatedRedis(SimulatedHosts hosts, RunRecording recording)
    {
        _hosts = hosts;
        _recording = recording;
        var network = SimulatedNetwork.Current;
        Host = network.HostNamed(RedisAddress.Host);
        network.Forwards.Add(new(new IPEndPoint(Host.Address, RedisAddress.Port), Clients));
        network.Forwards.Add(new(new IPEndPoint(Host.Address, RedisAddress.TlsPort)));
    }

    public Host Host { get; }

    public GarnetCaveats Caveats { get; } = new();

    public bool HasTrouble => _troubles.Count > 0;

    /// <summary>The connections and packets that its faults have met.</summary>
    public long Struck => _struck + Host.Refused;

    /// <summary>Starts a server, with the data that the last one has committed to its file.</summary>
    /// <returns>Completes when it listens.</returns>
    public Task Start()
    {
        var program = _hosts.Application.Redis!;
        var listens = new TaskCompletionSource();
        var server = _server = _hosts.NewProcess(Host.Name, []);
        var channel = new AgentChannel(server) { OnEvent = (_, _, _) => { } };
        server.Environment.Arguments = program.Arguments;
        server.Print = line =>
        {
            _recording.Print(server, line);
            Caveats.Hear(line, TraceRing.Now);
            if (line == Ready)
            {
                _world.Post(_world.Driver, listens.SetResult);
            }
        };
        server.Ended += (code, uncaught) =>
        {
            if (code != SimulatedProcess.Killed)
            {
                _world.End(new CannotSimulate($"The private Redis has ended with code {code}: {uncaught?.GetBaseException().Message}"));
            }
        };
        _hosts.Start(channel, _hosts.Application with { Description = null }, program, loaded => loaded.RunMain(channel));
        return listens.Task;
    }

    public void Strike(FaultAction.RedisFault fault)
    {
        _troubles.Remove(fault.Trouble);
        if (!fault.IsOver)
        {
            _troubles[fault.Trouble] = fault.Delay;
            _struck += fault.Trouble == RedisTrouble.Slow ? 0 : Host.Connections.Count;
        }

        Host.SetDown(_troubles.ContainsKey(RedisTrouble.Restart));
        if (_troubles.ContainsKey(RedisTrouble.Failover))
        {
            _server!.Exit(SimulatedProcess.Killed);
        }
        else if (_server!.IsDead)
        {
            _ = Start();
        }
    }

    public void Heal()
    {
        foreach (var trouble in _troubles.Keys.ToList())
        {
            Strike(new(trouble, IsOver: true));
        }
    }

    /// <summary>How much longer the next packet to it takes.</summary>
    public TimeSpan DelayOfPacket()
    {
        var delay = _troubles.GetValueOrDefault(RedisTrouble.Slow);
        _struck += delay > TimeSpan.Zero ? 1 : 0;
        return delay;
    }
}
