namespace ActorLab.Inspection;

/// <summary>How long a cluster may take to answer again once its faults are over.</summary>
public static class RecoveryTime
{
    public static readonly TimeSpan Min = TimeSpan.FromSeconds(40);

    /// <summary>The resolver decides, the others wait as long again, and then the shards move.</summary>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    /// <param name="breakers">How long a fault of the database, if there is one, keeps the circuit breakers of the stores open.</param>
    public static TimeSpan For(TimeSpan patience, TimeSpan breakers = default) =>
        TimeSpan.FromSeconds(Math.Ceiling(Math.Max(Min.TotalSeconds, 4 * patience.TotalSeconds))) + breakers;
}
