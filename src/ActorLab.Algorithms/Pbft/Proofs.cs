using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>What a replica checks before it believes a message. None of it depends on the replica's state.</summary>
public sealed class Proofs(PbftGroup group, PbftKeys keys)
{
    public bool IsAuthentic(Signed? message) => message is not null && group.Nodes.Contains(message.From) && keys.Verifies(message);

    public bool IsValid(Request? request) => request?.Operation is { } operation && KvLimits.Refusal(operation) is null && IsAuthentic(request);

    public bool IsValid(StableCheckpoint? stable) => stable is not null && (stable == StableCheckpoint.Initial
        || Attest(stable.Proof, group.Quorum, one => one.Number == stable.Number && one.Digest == stable.Digest));

    public bool IsValid(Committed committed) => committed.Proof is [{ } first, ..]
        && keys.DigestOf(committed.Batch) == first.Digest && Attest(committed.Proof, group.Quorum, commit => Match(commit, first));

    public bool IsValid(ViewChange change) =>
        change.Prepared.Count <= group.Window && IsAuthentic(change) && IsValid(change.Stable) && change.Prepared.All(one =>
            one?.PrePrepare is { } head && head.View < change.View && group.IsBetweenWatermarks(change.Stable.Number, head.Number) && IsValid(one));

    /// <summary>Whether the view's primary signed it, and a quorum asked for the view.</summary>
    /// <param name="newView">The message.</param>
    /// <param name="verified">View changes whose many signatures need no second look.</param>
    public bool IsJustified(NewView newView, Map<NodeId, ViewChange> verified) =>
        newView.From == group.PrimaryOf(newView.View) && IsAuthentic(newView)
        && Attest(newView.ViewChanges, group.Quorum, change => change.View == newView.View && (verified.Find(change.From) == change || IsValid(change)))
        && newView.PrePrepares.All(one => IsFromPrimary(one) && one.View == newView.View);

    /// <summary>Section 4.4: the checkpoint at min-s.</summary>
    public static StableCheckpoint LatestStable(Seq<ViewChange> changes) => changes.Select(change => change.Stable).MaxBy(stable => stable.Number)!;

    /// <summary>
    /// Section 4.4: what O must hold. A batch that committed has prepared at a quorum, which shares a loyal replica with the quorum in V.
    /// No later view can have prepared another batch for that number, so the certificate of the highest view is the one to keep.
    /// </summary>
    public static IEnumerable<(long Number, string Digest)> CarriedOver(Seq<ViewChange> changes)
    {
        var prepared = changes.SelectMany(change => change.Prepared).Select(one => one.PrePrepare).GroupBy(one => one.Number)
            .ToMap(same => same.Key, same => same.MaxBy(one => one.View)!.Digest);
        for (var (number, last) = (LatestStable(changes).Number + 1, prepared.Keys.LastOrDefault()); number <= last; number++)
        {
            yield return (number, prepared.FindOr(number, PbftKeys.NullDigest));
        }
    }

    internal static bool Match(Vote one, Vote other) => (one.View, one.Number, one.Digest) == (other.View, other.Number, other.Digest);

    private bool IsValid(Certificate one) => IsFromPrimary(one.PrePrepare)
        && Attest(one.Prepares, group.Quorum - 1, prepare => prepare.From != one.PrePrepare.From && Match(prepare, one.PrePrepare));

    private bool IsFromPrimary(PrePrepare? one) => one is { View: >= 0, Batch.IsEmpty: true } && one.From == group.PrimaryOf(one.View) && IsAuthentic(one);

    /// <summary>Whether enough different replicas signed a claim.</summary>
    private bool Attest<T>(Seq<T> messages, int needed, Func<T, bool> claims)
        where T : Signed =>
        messages.Count >= needed && messages.DistinctBy(one => one?.From).Count() == messages.Count && messages.All(one => IsAuthentic(one) && claims(one));
}
