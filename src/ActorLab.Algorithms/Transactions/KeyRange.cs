using System.Globalization;
using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using ActorLab.Core.Entities;
using static ActorLab.Algorithms.Transactions.TxMessage;

namespace ActorLab.Algorithms.Transactions;

/// <summary>
/// The entity that holds one range of keys with their versions. This file serves reads, writes and commits; KeyRange.Cleanup.cs removes
/// what nobody needs any more.
/// </summary>
/// <param name="nodes">Where the coordinators are.</param>
public partial class KeyRange(Set<NodeId> nodes) : IRole<RangeState, RangeDisk, TxMessage>
{
    /// <summary>Every save carries the whole range.</summary>
    public const int MaxKeys = 1000;

    public static readonly EntityKind Kind = new("range") { RetryAfter = TimeSpan.FromMilliseconds(200) };

    private static readonly RangeDisk Empty = new();

    // Patient, because the range's own poll asks for decisions, and for those of unprepared lock holders too.
    private static readonly Participant<RangeDisk, Work> Participant = new(Empty, CommitOptions.Default with { Patient = true });

    public RangeDisk EmptyDisk => Empty;

    public RangeState Boot(RangeDisk disk, Turn<TxMessage> turn) => KeepPolling(new RangeState(disk), turn);

    public RangeState Receive(RangeState state, Address sender, TxMessage message, Turn<TxMessage> turn) => KeepPolling(
        message switch
        {
            Request request => Admit(state with { Silent = state.Silent.Remove(sender.Node) }, request, turn),
            PhaseTwo(CommitMessage.Decide(var aborted, Decision.Abort), _) when !RemembersAbort(state.Disk, aborted) =>
                state with { Waiting = [.. state.Waiting.Where(waiter => waiter.Request.Transaction != aborted)] },
            PhaseTwo(CommitMessage.Decide decision, var stamps) => Settle(state with { Disk = Decide(state.Disk, sender, decision, stamps, turn) }, turn),
            Oldest oldest => Settle(Learn(state, sender.Node, oldest), turn),
            _ => state, // The others are addressed to coordinators.
        },
        turn);

    /// <summary>A prepared writer may already have committed elsewhere, at a timestamp that the snapshot includes.</summary>
    protected virtual bool MustAwait(Work prepared, KeySpan keys, long snapshot) => prepared.Stamps.At <= snapshot && prepared.WritesIn(keys);

    protected virtual bool SeesUncommitted(TxLevel level) => level < TxLevel.ReadCommitted;

    /// <summary>First committer wins (Berenson et al. 1995), checked as soon as the lock is free.</summary>
    protected virtual bool LosesTo(KeyVersion newest, Request request) => request.Level >= TxLevel.SnapshotIsolation && newest.At > request.Snapshot;

    /// <summary>Why a request must be refused, whatever other transactions do; null if it need not.</summary>
    private protected virtual string? WhyNot(RangeDisk disk, Request request) => WhyTooLate(disk, request);

    /// <summary>Whether it logs an abort. That makes it refuse late requests of the transaction.</summary>
    private protected virtual bool RemembersAbort(RangeDisk disk, TransactionId aborted) => true;

    private RangeState Admit(RangeState state, Request request, Turn<TxMessage> turn)
    {
        if (state.Waiting.FirstOrDefault(waiter => waiter.Request.Transaction == request.Transaction) is not { } known)
        {
            return ServeOrQueue(state, request, null, turn);
        }

        if (known.Request.Step < request.Step)
        {
            return ServeOrQueue(state with { Waiting = [.. state.Waiting.Where(waiter => waiter != known)] }, request, null, turn);
        }

        Reply(new Blocked(request.Transaction, known.Request.Step, known.For), turn);
        return state;
    }

    private RangeState ServeOrQueue(RangeState state, Request request, TransactionId? waitedFor, Turn<TxMessage> turn)
    {
        var why = WhyNot(state.Disk, request);
        if (why is null && BlockerOf(state, request) is { } blocker)
        {
            if (blocker != waitedFor)
            {
                Reply(new Blocked(request.Transaction, request.Step, blocker), turn);
            }

            return state with { Waiting = state.Waiting.Add(new Waiter(request, blocker)) };
        }

        var (disk, response) = why is not null ? Refuse(state.Disk, request, why) : request.Statement switch
        {
            Statement.Read read => Read(state.Disk, request, read.Keys),
            Statement.Change change => Write(state.Disk, request, change),
            Statement.Prepare prepare => Prepare(state.Disk, request, prepare.Request, turn),
            var other => Refuse(state.Disk, request, $"a range cannot {other}"),
        };
        Reply(response, turn);
        return state with { Disk = disk };
    }

    private static string? WhyTooLate(RangeDisk disk, Request request)
    {
        var needsSnapshot = request.Level >= (request.Statement is Statement.Read ? TxLevel.ReadCommitted : TxLevel.SnapshotIsolation);
        return disk.HasEnded(request.Transaction) ? "its locks were released while its node could not be reached"
            : needsSnapshot && request.Snapshot < disk.Horizon ? "its snapshot is so old that the versions have been collected"
            : null;
    }

    private TransactionId? BlockerOf(RangeState state, Request request)
    {
        var prepared = state.Disk.Prepared.Values.Select(one => one.Changes).Where(work => work.Transaction != request.Transaction);
        return request.Statement switch
        {
            Statement.Read read when !SeesUncommitted(request.Level) => prepared.FirstOrDefault(work => MustAwait(work, read.Keys, request.Snapshot))?.Transaction,
            Statement.Change change when state.Disk.Locks.Find(change.Key) is { } held && held.Holder != request.Transaction => held.Holder,

            // Transactions that depend on each other are judged one after the other, first come, first served. Coordinators prepare
            // ranges in key order, so these waits form no cycle.
            Statement.Prepare prepare when !state.Disk.Prepared.ContainsKey(request.Transaction) => prepared
                .Concat(state.Waiting.Select(waiter => waiter.Request.Statement).OfType<Statement.Prepare>().Select(ahead => ahead.Request.Changes))
                .FirstOrDefault(prepare.Request.Changes.ConflictsWith)?.Transaction,
            _ => null,
        };
    }

    private (RangeDisk, Response) Read(RangeDisk disk, Request request, KeySpan keys)
    {
        var isDirty = SeesUncommitted(request.Level);
        var rows = (keys.IsOneKey ? [keys.From] : disk.Versions.Keys.Concat(disk.Locks.Keys).Where(keys.Contains).ToSet())
            .Select(key => new Row(key, ValueOf(key)))
            .Where(row => row.Value is not null || keys.IsOneKey);

        // The read takes no lock. Raising Latest is enough to keep later commits out of its snapshot.
        return (isDirty || request.Snapshot <= disk.Latest ? disk : disk with { Latest = request.Snapshot }, new Found(request.Transaction, request.Step, [.. rows]));

        string? ValueOf(string key) => disk.Locks.Find(key) is { } held && (isDirty || held.Holder == request.Transaction)
            ? held.Value
            : disk.Versions.Find(key).LastOrDefault(version => isDirty || version.At <= request.Snapshot)?.Value;
    }

    private (RangeDisk, Response) Write(RangeDisk disk, Request request, Statement.Change change)
    {
        var (id, key) = (request.Transaction, change.Key);
        var (held, newest) = (disk.Locks.Find(key), disk.Newest(key));
        var before = held is null ? newest?.Value : held.Value;
        if (held?.Step >= request.Step || disk.Versions.Find(key).Any(version => version.Writer == id && version.Step >= request.Step))
        {
            return (disk, new Written(id, request.Step, new Row(key, before))); // A repeat.
        }

        var value = change is Statement.Add add ? Sum(before, add.Amount) : ((Statement.Write)change).Value;
        var why = newest is not null && LosesTo(newest, request) ? $"{newest.Writer} changed {key} after its snapshot, and the first committer wins"
            : value is null && change is Statement.Add ? $"adding to {key} does not give a 64-bit whole number"
            : value is not null && !TakesRoom(disk, key) && IsFull(disk) ? $"the range of {key} is full with {MaxKeys} keys"
            : null;
        if (why is not null)
        {
            return Refuse(disk, request, why);
        }

        var now = Math.Max(disk.Latest, request.Snapshot) + 1;
        return (
            request.Level == TxLevel.None
                ? disk.With(key, new KeyVersion(now, value, now, id, request.Step))
                : disk with { Locks = disk.Locks.Set(key, new WriteLock(id, request.Step, value)) },
            new Written(id, request.Step, new Row(key, value)));
    }

    /// <summary>A deleted key does not, although its versions stay while a dead node may need them: <see cref="MaxOldEntries"/> bounds those.</summary>
    private static bool TakesRoom(RangeDisk disk, string key) => disk.Newest(key)?.Value is not null || disk.Locks.Find(key)?.Value is not null;

    private static bool IsFull(RangeDisk disk) =>
        disk.Versions.Count + disk.Locks.Count >= MaxKeys && disk.Versions.Keys.Union(disk.Locks.Keys).Count(key => TakesRoom(disk, key)) >= MaxKeys;

    /// <summary>Votes with the read-write conflicts seen here. A cycle may span ranges, so only the coordinator can judge them.</summary>
    private (RangeDisk, Response) Prepare(RangeDisk disk, Request request, VoteRequest<Work> vote, Turn<TxMessage> turn)
    {
        var work = vote.Changes;
        var missed = disk.Versions.Where(key => work.Reads.Any(keys => keys.Contains(key.Key))).SelectMany(key => key.Value).Where(version => version.At > request.Snapshot);
        var stamps = work.Stamps.And(new Stamps(
            disk.Latest + 1,
            disk.Readers.Where(read => work.WritesIn(read.Key)).Select(read => read.Value).DefaultIfEmpty(0).Max(),
            missed.Select(version => version.Successor).DefaultIfEmpty(long.MaxValue).Min()));

        // The vote is read from the participant's log, so that a repeated request gets the same one.
        var after = turn.Nest((Turn<CommitMessage> inner) =>
            Participant.Hear(new(disk), CommitPlaces.CoordinatorOf(vote.Transaction), vote with { Changes = work with { Stamps = stamps } }, inner)).Result.Disk;
        return after.Prepared.Find(request.Transaction) is { } prepared
            ? (Unlock(after), new Voted(request.Transaction, request.Step, prepared.Changes.Stamps))
            : Refuse(after, request, $"{turn.Self} voted No");
    }

    private static RangeDisk Decide(RangeDisk disk, Address sender, CommitMessage.Decide decision, Stamps? stamps, Turn<TxMessage> turn)
    {
        if (stamps is not null && disk.Prepared.Find(decision.Transaction) is { } prepared)
        {
            Invariant.Require(stamps.At >= prepared.Changes.Stamps.At, "a commit timestamp is at least the one in the vote");
            disk = disk with { Prepared = disk.Prepared.Set(decision.Transaction, prepared with { Changes = prepared.Changes with { Stamps = stamps } }) };
        }

        var (after, asked) = turn.Nest((Turn<CommitMessage> inner) => Participant.Receive(new(disk), sender, decision, inner));
        foreach (var send in asked.OfType<Effect.Send>())
        {
            turn.Tell(send.To, new PhaseTwo((CommitMessage)send.Message));
        }

        return after.Disk;
    }

    private static string? Sum(string? value, int amount) =>
        long.TryParse(value ?? "0", NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) && (Int128)number + amount == unchecked(number + amount)
            ? (number + amount).ToString(CultureInfo.InvariantCulture)
            : null;

    private static (RangeDisk, Response) Refuse(RangeDisk disk, Request request, string why) => (disk, new Refused(request.Transaction, request.Step, why, disk.Latest));

    private static void Reply(Response response, Turn<TxMessage> turn) => turn.Tell(CommitPlaces.CoordinatorOf(response.Transaction), response);
}
