namespace ActorLab.Agent;

/// <summary>What a node's settings mean for the known gaps of Akka. The text of <see cref="AgentEventKind.Settings"/>.</summary>
/// <param name="Resolver">Every setting that decides when and how its resolver acts. Two nodes decide alike if these are equal.</param>
/// <param name="StableAfter">How long its resolver waits, which is also the time that a downed node has to stop.</param>
public sealed record ClusterSettingsReport(string Resolver, TimeSpan StableAfter)
{
    /// <summary>How long its cluster takes to give up on a node, or else the removal margin if that is longer.</summary>
    public TimeSpan LongestWait { get; init; }

    /// <summary>A setting that slows down all that the cluster does, as a clause; null if there is none.</summary>
    public string? SlowsCluster { get; init; }

    /// <summary>A setting that keeps a downed node from stopping in time, as a clause; null if there is none.</summary>
    public string? DelaysStop { get; init; }

    /// <summary>A setting that keeps a node from joining, as a clause; null if there is none.</summary>
    public string? DelaysJoin { get; init; }

    /// <summary>Whether its resolver asks a lease, which is code of the program.</summary>
    public bool UsesLease { get; init; }
}
