using Akka.Actor;
using Akka.Persistence;

namespace ActorLab.Agent;

public sealed record StoredId(string Journal, string PersistenceId);

/// <param name="Count">The events and snapshots that were read.</param>
/// <param name="Unreadable">What a serializer has refused; null for nothing.</param>
public sealed record StoredReading(int Count, string? Unreadable);

/// <summary>Reads all that a persistence id has stored. A recovery skips old events and snapshots, and may never happen.</summary>
public static class StoredData
{
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    public static async Task<StoredReading> Read(ExtendedActorSystem system, StoredId stored)
    {
        var persistence = Persistence.Instance.Apply(system);
        var id = stored.PersistenceId;
        var count = 0;
        var replayed = new TaskCompletionSource<Exception?>(TaskCreationOptions.RunContinuationsAsynchronously);
        var reader = new EventTap(system, reply =>
        {
            count += reply is ReplayedMessage ? 1 : 0;
            if (reply is RecoverySuccess or ReplayMessagesFailure)
            {
                replayed.TrySetResult((reply as ReplayMessagesFailure)?.Cause);
            }
        });
        persistence.JournalFor(stored.Journal).Tell(new ReplayMessages(1, long.MaxValue, long.MaxValue, id, reader));
        if (await replayed.Task.WaitAsync(Limit).ConfigureAwait(false) is { } cause)
        {
            return Failed("an event", cause);
        }

        for (var before = long.MaxValue; before > 0; count++)
        {
            var load = new LoadSnapshot(id, SnapshotSelectionCriteria.Latest, before);
            var loaded = await persistence.SnapshotStoreFor("").Ask(load, Limit).ConfigureAwait(false);
            if (loaded is not LoadSnapshotResult { Snapshot: { } snapshot })
            {
                return loaded is LoadSnapshotFailed failed ? Failed("a snapshot", failed.Cause) : new(count, null);
            }

            before = snapshot.Metadata.SequenceNr - 1;
        }

        return new(count, null);

        StoredReading Failed(string what, Exception thrown) =>
            Exceptions.IsOfSerializer(thrown) ? new(count, $"{what} of {id}. {Exceptions.Describe(thrown)}") : throw thrown;
    }
}
