namespace ActorLab.Applications;

/// <summary>An operation that a client sends at a fixed time of a storm.</summary>
/// <param name="At">When it is sent.</param>
/// <param name="Client">The index of its node among those with clients.</param>
/// <param name="Number">Makes its argument unique.</param>
/// <param name="Seed">Decides what it asks.</param>
public sealed record ScheduledOperation(TimeSpan At, int Client, long Number, int Seed)
{
    public const int MaxPerRun = 100_000;

    /// <summary>The index of the workload that it writes to; null if its seed decides that too.</summary>
    public int? Writes { get; init; }
}
