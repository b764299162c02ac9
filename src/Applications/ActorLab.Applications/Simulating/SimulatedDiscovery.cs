using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Lists the hosts that an orchestrator has created, whether or not their processes run. It is always a little behind.</summary>
internal sealed class SimulatedDiscovery
{
    /// <summary>Well below Cluster Bootstrap's default stable margin of 5 s.</summary>
    private static readonly TimeSpan MaxUsualLag = TimeSpan.FromSeconds(1);

    private readonly World _world = World.Current;
    private readonly List<(TimeSpan At, string Host, bool IsListed)> _changes = [];
    private readonly TimeSpan _usualLag = World.Current.DiceFor(DiceStream.DiscoveryLag).UpTo(MaxUsualLag);

    /// <summary>The lookups that a fault has met.</summary>
    public long Struck { get; private set; }

    public void Set(string host, bool isListed) => _changes.Add((_world.Now, host, isListed));

    /// <param name="delay">How much further a fault puts it behind.</param>
    public List<string> LookUp(TimeSpan delay)
    {
        Struck += delay > TimeSpan.Zero ? 1 : 0;
        var known = _changes.Where(change => change.At <= _world.Now - _usualLag - delay).GroupBy(change => change.Host);
        return [.. known.Where(host => host.Last().IsListed).Select(host => $"{SimulatedNetwork.Current.HostNamed(host.Key).Address}")];
    }
}
