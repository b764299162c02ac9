using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>
/// The key-value store with the sessions of its clients, as entries of a replicated log change them: whatever agreed on
/// the log, equal logs give equal stores.
/// </summary>
/// <param name="Machine">The store.</param>
/// <param name="Sessions">The sessions.</param>
public readonly record struct ReplicatedStore(KvState Machine, SessionTable<KvReply> Sessions)
{
    public static readonly ReplicatedStore Empty = new(KvState.Empty, SessionTable<KvReply>.Empty);

    /// <summary>What a session knows of a command: whether it was applied, and what the answer was.</summary>
    public delegate (RequestStatus Status, KvReply? Reply) Lookup(
        SessionTable<KvReply> sessions, LogCommand.Operation operation);

    /// <summary>The lookup of the right ones: a command that was applied is answered with the reply that is kept.</summary>
    public static (RequestStatus Status, KvReply? Reply) Find(
        SessionTable<KvReply> sessions, LogCommand.Operation operation) =>
        sessions.Find(operation.Session, operation.Number);

    /// <summary>Applies an entry, each command once.</summary>
    /// <param name="command">What the entry does.</param>
    /// <param name="index">Its place in the log, from 1.</param>
    /// <param name="maxSessions">How many sessions there may be.</param>
    /// <param name="lookup">Tells a new command from a repeated one.</param>
    /// <returns>The store afterwards, and what is to be said to the entry's <see cref="LogCommand.Asker"/>; null for nothing.</returns>
    public (ReplicatedStore After, StoreMessage? Answer) Apply(LogCommand command, long index, int maxSessions, Lookup lookup)
    {
        var draft = new StoreDraft(this, maxSessions, lookup);
        var answer = draft.Apply(command, index, wantsAnswer: true);
        return (draft.ToStore(), answer);
    }
}
