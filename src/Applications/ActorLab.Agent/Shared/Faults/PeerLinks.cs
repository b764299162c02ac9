namespace ActorLab.Agent;

/// <summary>This node's links to the other nodes.</summary>
/// <param name="self">This node.</param>
/// <param name="ports">Of each node's remoting.</param>
/// <param name="isOfNode">Whether a node listens at a host and port.</param>
public sealed class PeerLinks(string self, Dictionary<string, int> ports, Func<string?, int?, bool> isOfNode)
{
    private readonly Dictionary<int, PeerLink> _byPort =
        ports.Where(node => node.Key != self).ToDictionary(node => node.Value, node => new PeerLink(node.Key));

    /// <summary>The link between the actor systems of this process. No fault strikes it.</summary>
    private readonly PeerLink _own = new(self);

    public PeerLinks(AgentConfig config)
        : this(config.Node, config.Ports, (host, port) => config.SystemAt(host, port) is not null)
    {
    }

    public IEnumerable<PeerLink> All => _byPort.Values;

    /// <summary>Told the peer and the bytes of each packet, while Akka's endpoint is handling its message.</summary>
    public Action<string, ReadOnlyMemory<byte>>? Sending { get; set; }

    public Action<string, ReadOnlyMemory<byte>>? Received { get; set; }

    /// <summary>Asked about each packet that arrives. If it says yes, the packet goes on only when the given action is called.</summary>
    public Func<string, ReadOnlyMemory<byte>, Action, bool>? Postpones { get; set; }

    /// <summary>Told each packet that a fault strikes.</summary>
    public Action<ReadOnlyMemory<byte>, PacketFate>? Struck { get; set; }

    /// <summary>Turns a port that a program has chosen itself into the port by which the lab knows that node.</summary>
    public Func<int?, int?> LabPortOf { get; init; } = port => port;

    /// <returns>A clause; null unless the link to that node is cut.</returns>
    public string? WhyUnreachable(string peer) =>
        All.Any(link => link.Name == peer && (link.IsMute || link.IsDeaf)) ? $"the link between {self} and {peer} is cut" : null;

    public PeerLink? At(string? host, int? port) => isOfNode(host, port) ? At(port) : null;

    public PeerLink? At(int? port) => LabPortOf(port) == ports[self] ? _own : _byPort.GetValueOrDefault(LabPortOf(port) ?? 0);
}

public enum PacketFate
{
    Cut,
    Dropped,
    Delayed,
}

/// <summary>The faults of the link to one node, and what they did. Safe for any thread.</summary>
public sealed class PeerLink(string name)
{
    /// <summary>Akka's cluster sends a heartbeat each second.</summary>
    private const long HeardWithinMillis = 2_500;

    private readonly Lock _gate = new();
    private Dictionary<PacketRule, (long Seen, long Hit)> _rules = [];
    private long _heardAt;
    private long _lost;

    public string Name => name;

    public CrossingWatch Crossing { get; } = new(name);

    /// <summary>The peer does not hear this node.</summary>
    public bool IsMute { get; private set; }

    /// <summary>This node does not hear the peer.</summary>
    public bool IsDeaf { get; private set; }

    public bool HasRules => _rules.Count > 0;

    /// <summary>Packets and attempts to connect that a cut swallowed.</summary>
    public long Lost => Interlocked.Read(ref _lost);

    public void Obey(AgentFaults faults)
    {
        lock (_gate)
        {
            IsMute = faults.Mute.Contains(name);
            IsDeaf = faults.Deaf.Contains(name);
            _rules = faults.Rules.Where(rule => rule.To == name).Distinct().ToDictionary(rule => rule, _rules.GetValueOrDefault);
        }
    }

    public void Lose() => Interlocked.Increment(ref _lost);

    /// <summary>Whether a packet from the peer arrives.</summary>
    public bool Admits()
    {
        if (IsDeaf)
        {
            Lose();
            return false;
        }

        Volatile.Write(ref _heardAt, Environment.TickCount64);
        return true;
    }

    /// <summary>How long a packet to the peer is held; null if it is lost.</summary>
    public TimeSpan? Fate()
    {
        if (IsMute)
        {
            Lose();
            return null;
        }

        TimeSpan? delay = TimeSpan.Zero;
        lock (_gate)
        {
            foreach (var (rule, (seen, hit)) in _rules)
            {
                var strikes = (rule.Limit is null || hit < rule.Limit) && Random.Shared.NextDouble() < rule.Probability;
                _rules[rule] = (seen + 1, strikes ? hit + 1 : hit);
                if (strikes)
                {
                    delay = rule.Drops ? null : delay + rule.Delay + (rule.Jitter * ((2 * Random.Shared.NextDouble()) - 1));
                }
            }
        }

        return delay;
    }

    /// <summary>In the shape of the lab's <c>LinkStatus</c>.</summary>
    public object Status()
    {
        long? ago = Volatile.Read(ref _heardAt) is > 0 and var at ? Environment.TickCount64 - at : null;
        return new { Peer = name, LastHeardMillisAgo = ago, Reachable = ago < HeardWithinMillis };
    }

    /// <summary>In the shape of the lab's <c>RuleCount</c>.</summary>
    public List<object> Counts()
    {
        lock (_gate)
        {
            return [.. _rules.Select(pair => new { Rule = pair.Key.Id, To = name, pair.Value.Seen, pair.Value.Hit })];
        }
    }
}
