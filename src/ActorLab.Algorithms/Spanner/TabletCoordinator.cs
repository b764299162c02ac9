using System.Text;
using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;

namespace ActorLab.Algorithms.Spanner;

/// <summary>The coordinator of the transactional store, made to serialize transactions in the order of their timestamps.</summary>
/// <param name="map">A transaction sees only one: a new map aborts all that are open.</param>
/// <param name="hasPassed">Commit wait.</param>
internal sealed class TabletCoordinator(RangeMap map, Func<long, ClockInterval, bool> hasPassed) : TxCoordinator(map.Ranges())
{
    /// <summary>An answer goes to the user's node in one message, and a frame takes 4 MiB.</summary>
    private const int MaxAnswerBytes = 4_000_000;

    private const int BytesOfRow = 17;

    private protected override string Palette => "spanner";

    /// <summary>
    /// Read-only transactions do not vote, so every snapshot must be a prefix of the serial order. A transaction therefore commits only
    /// if nothing that it read has changed. Its vote keeps writers away from those keys until the decision.
    /// </summary>
    protected override bool MayCloseCycle(Stamps stamps) => stamps.Successor != long.MaxValue;

    protected override bool HasPassed(long timestamp, ClockInterval clock) => hasPassed(timestamp, clock);

    /// <summary>Otherwise the tablets would grow for as long as one group cannot acknowledge a commit.</summary>
    private protected override IEnumerable<TransactionId> Unforgotten(TxState state) => [];

    private protected override string? WhyTooLarge(IEnumerable<Row> rows) =>
        rows.Sum(row => BytesOfRow + row.Key.Length + Encoding.UTF8.GetByteCount(row.Value ?? "")) > MaxAnswerBytes
            ? $"what it read is too large for one answer of {MaxAnswerBytes / 1_000_000} MB: read less at a time"
            : null;

    private protected override string CrashOf(NodeId here) => $"a new leader of {here}";

    private protected override string NoSession(string name, NodeId here) =>
        $"There is no session {name}: open it with spanner begin {name}. A new leader of {here} aborts all sessions.";
}
