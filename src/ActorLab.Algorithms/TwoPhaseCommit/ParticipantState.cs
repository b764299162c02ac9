using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>A Yes that was given, and what it promised.</summary>
/// <param name="Changes">What the transaction changes here.</param>
/// <param name="Participants">All of them.</param>
[MemoryPackable]
public sealed partial record Prepared<TWork>(TWork Changes, Set<NodeId> Participants);

/// <summary>The DT log of a participant, whatever transactions change: what the protocol and its properties read.</summary>
public interface IParticipantLog
{
    /// <summary>What it decided, as long as anybody may ask.</summary>
    Map<TransactionId, Decision> Decided { get; }

    /// <summary>Of each coordinator the oldest transaction that anybody may ask about: older ones are over.</summary>
    Map<NodeId, TransactionId> Oldest { get; }

    /// <summary>What it voted Yes on and knows no decision of, with all participants. It may not decide for itself.</summary>
    IEnumerable<KeyValuePair<TransactionId, Set<NodeId>>> InDoubt { get; }

    bool IsInDoubt(TransactionId transaction);
}

/// <summary>The disk of a participant: its log, and what it guards.</summary>
/// <typeparam name="TSelf">The disk.</typeparam>
/// <typeparam name="TWork">What a transaction changes here.</typeparam>
public interface IParticipantDisk<TSelf, TWork> : IParticipantLog
    where TSelf : class, IParticipantDisk<TSelf, TWork>
{
    /// <summary>What it voted Yes on and knows no decision of.</summary>
    Map<TransactionId, Prepared<TWork>> Prepared { get; }

    IEnumerable<KeyValuePair<TransactionId, Set<NodeId>>> IParticipantLog.InDoubt =>
        Prepared.Select(one => KeyValuePair.Create(one.Key, one.Value.Participants));

    bool IParticipantLog.IsInDoubt(TransactionId transaction) => Prepared.ContainsKey(transaction);

    /// <summary>Why the work cannot be promised, whatever comes of what is promised already, as a sentence without its full stop; null when it can.</summary>
    string? WhyNot(TWork work, NodeId self);

    /// <summary>Does what was promised.</summary>
    TSelf Do(TWork work);

    /// <summary>With another log, and the same under its guard.</summary>
    TSelf WithLog(Map<TransactionId, Prepared<TWork>> prepared, Map<TransactionId, Decision> decided, Map<NodeId, TransactionId> oldest);
}

/// <summary>What the protocol does with logs.</summary>
public static class ParticipantLogs
{
    /// <summary>Whether nobody asks for it any more but who knows: see <see cref="VoteRequest{TWork}.Oldest"/>.</summary>
    public static bool IsOver(this IParticipantLog log, TransactionId transaction) =>
        log.Oldest.TryGetValue(transaction.Coordinator, out var oldest) && transaction < oldest;

    /// <summary>Writes a decision down, and does the work with a Commit.</summary>
    public static TDisk Decide<TDisk, TWork>(this IParticipantDisk<TDisk, TWork> disk, TransactionId transaction, Decision decision)
        where TDisk : class, IParticipantDisk<TDisk, TWork>
    {
        var after = decision == Decision.Commit && disk.Prepared.TryGetValue(transaction, out var prepared) ? disk.Do(prepared.Changes) : disk;
        return after.WithLog(disk.Prepared.Remove(transaction), disk.Decided.Set(transaction, decision), disk.Oldest);
    }

    /// <summary>Forgets what the coordinator says is over.</summary>
    public static TDisk ForgetBefore<TDisk, TWork>(this IParticipantDisk<TDisk, TWork> disk, TransactionId oldest)
        where TDisk : class, IParticipantDisk<TDisk, TWork> =>
        disk.Oldest.TryGetValue(oldest.Coordinator, out var known) && known >= oldest ? (TDisk)disk : disk.WithLog(
            disk.Prepared,
            disk.Decided.RemoveAll(disk.Decided.Keys.Where(one => one.Coordinator == oldest.Coordinator && one < oldest).ToList()),
            disk.Oldest.Set(oldest.Coordinator, oldest));
}

/// <summary>All that a participant knows is on its disk.</summary>
public abstract record ParticipantState
{
    /// <summary>What properties read, whatever it guards.</summary>
    public abstract IParticipantLog Log { get; }
}

/// <inheritdoc />
public sealed record ParticipantState<TDisk>(TDisk Disk) : ParticipantState, IOnDisk<TDisk>
    where TDisk : class, IParticipantLog
{
    public override IParticipantLog Log => Disk;
}
