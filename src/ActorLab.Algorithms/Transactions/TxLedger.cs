using ActorLab.Core;
using ActorLab.Core.Entities;
using static ActorLab.Algorithms.Transactions.TxMessage;
using static ActorLab.Algorithms.Transactions.TxProperties;

namespace ActorLab.Algorithms.Transactions;

/// <summary>
/// Every commit that a coordinator has decided, and the properties that were broken on the way. It never looks into a range, so it is an
/// independent account of what the ranges should have answered.
/// </summary>
public sealed record TxLedger
{
    /// <summary>The committed values of each key, in the order of the decisions.</summary>
    public Map<string, Seq<(long At, string? Value)>> Commits { get; init; }

    /// <summary>The latest snapshot at which each span was read.</summary>
    public Map<KeySpan, long> Reads { get; init; }

    /// <summary>Keys that were written at level none, about which nothing is promised.</summary>
    public Set<string> Unprotected { get; init; }

    /// <summary>The highest timestamp of a strict-serializable commit.</summary>
    public long LastStrict { get; init; }

    /// <summary>The first evidence against each property.</summary>
    public Map<string, string> Breaches { get; init; }

    /// <summary>How many transactions have read all accounts from one snapshot, and found some.</summary>
    internal long Audits { get; init; }

    public TxLedger After(Happening turn)
    {
        if (turn is not { Before: TxState before, After: TxState after })
        {
            return this;
        }

        var ledger = ReadIn(turn, before) is var (reader, keys, rows) ? Read(reader, keys, rows) : this;
        foreach (var (id, stamps) in after.Disk.Stamps.Where(commit => !before.Disk.Stamps.ContainsKey(commit.Key)))
        {
            ledger = ledger.Commit(before.Sessions[id], stamps.At);
        }

        foreach (var session in after.Sessions.Values)
        {
            ledger = session switch
            {
                { Level: TxLevel.None, Call.Parts: [(_, Statement.Change change)] } => ledger with { Unprotected = ledger.Unprotected.Add(change.Key) },
                { Level: TxLevel.StrictSerializable } when !before.Sessions.ContainsKey(session.Id) && session.Snapshot < LastStrict => ledger.Breach(
                    ExternalConsistency, $"{session.Id} began with a snapshot {LastStrict - session.Snapshot} microseconds before a commit that had finished"),
                _ => ledger,
            };
        }

        return ledger;
    }

    /// <summary>The read from a snapshot that a coordinator's turn completes; null if there is none.</summary>
    internal static (Session Reader, KeySpan Keys, Seq<Row> Rows)? ReadIn(Happening turn, TxState before) =>
        turn.Input is Input.Deliver { Message: Letter<TxMessage> { Message: Found found } }
        && before.Sessions.Find(found.Transaction) is { Call.Parts: [(_, Statement.Read read), ..], Level: >= TxLevel.ReadCommitted } reader
        && reader.Step == found.Step
            ? (reader, read.Keys, found.Rows)
            : null;

    /// <summary>
    /// A range serves no snapshot that is more than <see cref="KeyRange.MaxOldEntries"/> versions old. The answer to an open session may
    /// have been under way for longer, so what its snapshot holds stays too.
    /// </summary>
    internal TxLedger Forget(IWorld world)
    {
        var oldest = world.Running<TxState>().SelectMany(node => node.State.Sessions.Values).Select(open => open.Snapshot).Append(long.MaxValue).Min();
        return this with { Commits = Commits.Keys.ToMap(key => key, key => Needed(Commits[key])) };

        Seq<(long At, string? Value)> Needed(Seq<(long At, string? Value)> commits) =>
            Math.Min(commits.Count - KeyRange.MaxOldEntries - 1, commits.Count(commit => commit.At <= oldest) - 1) is > 0 and var old ? [.. commits.Skip(old)] : commits;
    }

    /// <summary>Whether a session's read is the last part of an audit.</summary>
    private static bool EndsAudit(Session reader) =>
        reader is { Level: >= TxLevel.SnapshotIsolation, Writes.IsEmpty: true, Call: { Parts.Count: 1, Started: 1 } call } && call.Statements[0] == Bank.Audit;

    private TxLedger Read(Session reader, KeySpan keys, Seq<Row> rows)
    {
        var (ledger, found) = (this, rows.ToMap(row => row.Key, row => row.Value));
        foreach (var key in Commits.Keys.Where(keys.Contains).Concat(found.Keys).ToSet().Except(Unprotected))
        {
            var (commits, value) = (Commits.Find(key), found.Find(key));
            var expected = reader.Writes.FindOr(key, ValueAt(commits, reader.Snapshot));
            if (value != expected)
            {
                var isDirty = value is not null && commits.All(commit => commit.Value != value);
                ledger = ledger.Breach(isDirty ? NoDirtyReads : SnapshotReads, $"{reader.Id} read {new Row(key, value)}, but its snapshot has {new Row(key, expected)}");
            }
        }

        if (EndsAudit(reader) && reader.Call!.Rows.AddRange(rows) is var audited && audited.Any(Bank.IsAccount))
        {
            ledger = ledger with { Audits = Audits + 1 };
            if (!Bank.IsBalanced(audited))
            {
                ledger = ledger.Breach(MoneyIsConserved, $"the accounts that {reader.Id} read do not add up to 0");
            }
        }

        return ledger with { Reads = Reads.Set(keys, Math.Max(Reads.Find(keys), reader.Snapshot)) };
    }

    private TxLedger Commit(Session writer, long at)
    {
        var ledger = writer.Level == TxLevel.StrictSerializable ? this with { LastStrict = Math.Max(LastStrict, at) } : this;
        foreach (var (key, value) in writer.Writes)
        {
            if (writer.Level >= TxLevel.SnapshotIsolation && Commits.Find(key) is [.., var last] && last.At > writer.Snapshot)
            {
                ledger = ledger.Breach(FirstCommitterWins, $"{writer.Id} overwrote a version of {key} that is not in its snapshot");
            }

            if (Reads.Any(read => read.Value >= at && read.Key.Contains(key)))
            {
                ledger = ledger.Breach(SnapshotReads, $"{writer.Id} committed {key} into a snapshot that had already been read");
            }

            ledger = ledger with { Commits = ledger.Commits.Set(key, Commits.Find(key).Add((at, value))) };
        }

        return ledger;
    }

    private static string? ValueAt(Seq<(long At, string? Value)> commits, long snapshot)
    {
        var count = commits.Count;
        while (count > 0 && commits[count - 1].At > snapshot)
        {
            count--;
        }

        return count == 0 ? null : commits[count - 1].Value;
    }

    private TxLedger Breach(string property, string evidence) => Breaches.ContainsKey(property) ? this : this with { Breaches = Breaches.Set(property, evidence) };
}
