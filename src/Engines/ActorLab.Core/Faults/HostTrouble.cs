namespace ActorLab.Core;

/// <summary>What a <see cref="FaultAction.HostFault"/> does. No value is 0, so a plan must name one.</summary>
public enum HostTrouble
{
    /// <summary>Its connections to other hosts are reset at random, until the fault is over.</summary>
    Resets = 1,

    /// <summary>Its process dies, and no peer is told. It answers no packet until a <see cref="FaultAction.Restart"/>.</summary>
    Vanishes,

    /// <summary>It vanishes, and its files lose what was not synced.</summary>
    LosesPower,
}

/// <summary>What a <see cref="FaultAction.RedisFault"/> does. No value is 0, so a plan must name one.</summary>
public enum RedisTrouble
{
    /// <summary>Packets to it take longer.</summary>
    Slow = 1,

    /// <summary>It ends all connections and refuses new ones, and keeps its data.</summary>
    Restart,

    /// <summary>It is gone, and a server without its last writes takes its place.</summary>
    Failover,
}
