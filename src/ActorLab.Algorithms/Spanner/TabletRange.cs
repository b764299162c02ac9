using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;
using static ActorLab.Algorithms.Transactions.TxMessage;

namespace ActorLab.Algorithms.Spanner;

/// <summary>The range of the transactional store, for keys that can leave it and that can be read in the past.</summary>
/// <param name="layout">The database's.</param>
/// <param name="serves">Whether it has these keys, and they are not frozen.</param>
internal sealed class TabletRange(Layout layout, Func<KeySpan, bool> serves) : KeyRange(layout.Coordinators)
{
    /// <summary>A whole tablet must fit into one entry of the log, also after all that it has promised is committed.</summary>
    public const int MaxBytes = 256 * 1024;

    /// <summary>With votes and remembered decisions. An entry takes 768 KiB before Base64, which leaves room for one more vote.</summary>
    private const int MaxBytesWithLog = 500 * 1024;

    private const int BytesOfDecision = 32;
    private const int BytesOfVote = 256;
    private const int BytesOfRecord = 64;
    private const int MaxBytesOfCharacter = 3;

    private protected override string? WhyNot(RangeDisk disk, Request request)
    {
        if (!KeysIn(request.Statement).All(serves))
        {
            return "its keys were moving to another group";
        }

        if (request.Statement is not Statement.Read && IsLogFull(disk))
        {
            return "its range keeps track of too many transactions: end the oldest ones, and try again";
        }

        // The margin lets users delete keys and commit in a range that is full.
        var limit = request.Statement is Statement.Write(_, not null) or Statement.Add ? MaxBytes : MaxBytes * 5 / 4;
        return request.Statement is not Statement.Read && BytesOf(disk) > limit
            ? $"its range is full with {MaxBytes / 1024} KiB: delete keys, or split it"
            : base.WhyNot(disk, request);
    }

    /// <summary>Read-only transactions announce themselves nowhere, so old versions go by their age, or to make room.</summary>
    private protected override long OldestSnapshot(RangeState state)
    {
        var byAge = state.Disk.Latest - (long)layout.KeepVersions.TotalMicroseconds;
        if (BytesOf(state.Disk) < MaxBytes * 3 / 4)
        {
            return byAge;
        }

        var replacements = state.Disk.Versions.Values.SelectMany(versions => versions.Skip(versions[0].Value is null ? 0 : 1))
            .Select(version => version.At).Order().ToList();
        return Math.Max(byAge, replacements.ElementAtOrDefault(replacements.Count / 2));
    }

    /// <summary>Forgetting is safe: if a late request of that transaction takes a lock, the poll learns of the abort again.</summary>
    private protected override bool RemembersAbort(RangeDisk disk, TransactionId aborted) =>
        disk.Prepared.ContainsKey(aborted) || disk.Locks.Values.Any(held => held.Holder == aborted) || !IsLogFull(disk);

    private protected override bool AwaitsSnapshots(RangeDisk disk) => false;

    private static IEnumerable<KeySpan> KeysIn(Statement statement) => statement switch
    {
        Statement.Read read => [read.Keys],
        Statement.Change change => [KeySpan.Of(change.Key)],
        Statement.Prepare { Request.Changes: var work } => work.Reads.Concat(work.Writes.Keys.Select(KeySpan.Of)),
        _ => [],
    };

    private static bool IsLogFull(RangeDisk disk)
    {
        var votes = disk.Prepared.Values.Sum(vote => BytesOfVote + vote.Changes.Writes.Sum(write => BytesOf(write.Key, write.Value)));
        return BytesOf(disk) + votes + (BytesOfDecision * disk.Decided.Count) > MaxBytesWithLog;
    }

    private static int BytesOf(RangeDisk disk) =>
        disk.Versions.Sum(key => key.Value.Sum(version => BytesOf(key.Key, version.Value)))
        + disk.Locks.Sum(held => BytesOf(held.Key, held.Value.Value))
        + disk.Prepared.Values.Sum(vote => vote.Changes.Reads.Sum(keys => BytesOf(keys.From, keys.To)));

    private static int BytesOf(string key, string? value) => BytesOfRecord + key.Length + (MaxBytesOfCharacter * (value?.Length ?? 0));
}
