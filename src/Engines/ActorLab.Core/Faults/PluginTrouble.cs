namespace ActorLab.Core;

/// <summary>What a <see cref="FaultAction.Plugin"/> does. No value is 0, so a plan must name one.</summary>
public enum PluginTrouble
{
    /// <summary>The journal rejects every write, and stores none of it.</summary>
    RejectedWrites = 1,

    /// <summary>Snapshot stores answer late.</summary>
    SlowSnapshots,

    /// <summary>Queries of the journal answer late.</summary>
    SlowQueries,

    /// <summary>Discovery lists the nodes of some time ago.</summary>
    StaleDiscovery,
}
