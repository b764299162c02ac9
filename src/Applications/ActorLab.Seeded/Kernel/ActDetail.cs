namespace ActorLab.Seeded;

/// <summary>What a program chooses for a whole run.</summary>
public enum SetUpTopic
{
    Seeds,
    Downing,
    Journal,
    Query,
}

/// <summary>What an <see cref="Act"/> says of an actor's life, of its journal's answer, or of a program's set-up.</summary>
public abstract record ActDetail
{
    private ActDetail()
    {
    }

    /// <param name="Parent">The name of the actor's parent.</param>
    /// <param name="IsEntity">Whether that parent is a shard, which starts the actor again when a message comes for it.</param>
    public sealed record Started(string Parent, bool IsEntity) : ActDetail;

    public sealed record Restarted : ActDetail;

    public sealed record Threw(string Exception) : ActDetail;

    public sealed record Stopped : ActDetail;

    /// <param name="PersistenceId">The id whose events were read.</param>
    /// <param name="Journal">The name of the journal that has them.</param>
    /// <param name="Snapshot">The number of the last event in the snapshot; null without a snapshot.</param>
    /// <param name="Replayed">How many events were replayed after the snapshot.</param>
    /// <param name="Highest">The number of the last event, according to the journal.</param>
    public sealed record Recovered(string? PersistenceId, string? Journal, long? Snapshot, long Replayed, long Highest) : ActDetail;

    public sealed record RecoveryFailed(string Exception) : ActDetail;

    public sealed record Stored(long EventNumber) : ActDetail;

    public sealed record WriteFailed(string Exception) : ActDetail;

    public sealed record WriteRejected(string Exception) : ActDetail;

    public sealed record SetUp(SetUpTopic Topic) : ActDetail;
}
