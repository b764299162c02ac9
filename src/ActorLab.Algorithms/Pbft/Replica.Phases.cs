using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <content>Section 4.2: pre-prepare, prepare and commit.</content>
public partial class Replica
{
    /// <summary>While this many batches are under way, the primary collects requests for the next one.</summary>
    private const int MaxInProgress = 2;

    /// <summary>
    /// A replica that has prepared knows the order within this view, but it may be the only one. A quorum of commits shows that f + 1 loyal
    /// replicas know it, and then every view change hears of it.
    /// </summary>
    protected virtual int CommitsNeeded => group.Quorum;

    protected virtual bool Matches(Vote vote, PrePrepare accepted) => Proofs.Match(vote, accepted);

    private ReplicaState Propose(ReplicaState state, Turn<PbftMessage> turn)
    {
        if (!state.IsPrimary || !state.IsActive || state.IsFetching || state.Waiting.IsEmpty)
        {
            return state;
        }

        var (number, inProgress) = (state.Executed + 1, Seq<PrePrepare>.Empty);
        for (; state.AcceptedAt(number) is { } accepted; number++)
        {
            inProgress = inProgress.Add(accepted);
        }

        if (inProgress.Count >= MaxInProgress || !group.IsBetweenWatermarks(state.Low, number) || NextBatch(state, inProgress) is not [_, ..] batch)
        {
            return state;
        }

        var prePrepare = keys.Sign(new PrePrepare(state.View, number, keys.DigestOf(batch)) { Batch = batch });
        turn.Tell(_others, prePrepare);
        return Advance(Accept(state.WithBatch(prePrepare, batch), prePrepare, turn), number, turn);
    }

    private Seq<Request> NextBatch(ReplicaState state, Seq<PrePrepare> inProgress)
    {
        var ordered = inProgress.SelectMany(one => state.BatchOf(one).GetValueOrDefault()).Select(IdOf).ToSet();
        var unordered = state.Waiting.Where(request => !ordered.Contains(IdOf(request))).Take(group.MaxBatch).ToSeq();
        return Parcels.Of(unordered, group.MaxBatch, SizeOf).FirstOrDefault();
    }

    private bool IsNews(ReplicaState state, Vote vote) =>
        vote.From != keys.Node && MayCount(state, vote) && vote.View > (state.Votes.Find(vote.Number).Find(KeyOf(vote))?.View ?? -1);

    /// <summary>Whether a vote is of use now or may be later. A second pre-prepare for the same view and number never is.</summary>
    private bool MayCount(ReplicaState state, Vote vote)
    {
        if (vote.View < state.View || !group.IsBetweenWatermarks(state.Low, vote.Number) || (vote is Commit && state.IsCommitted(vote.Number)))
        {
            return false;
        }

        return vote.View > state.View || state.AcceptedAt(vote.Number) is not { } accepted
            || (Matches(vote, accepted) && (vote is Commit || (vote is Prepare && !state.IsPrepared(vote.Number))));
    }

    private bool IsValid(ReplicaState state, Vote vote) => _proofs.IsAuthentic(vote) && vote switch
    {
        PrePrepare { Batch: var batch } => vote.From == group.PrimaryOf(vote.View) && batch.Count <= group.MaxBatch
            && keys.DigestOf(batch) == vote.Digest && batch.All(request => IsGenuine(state, request))
            && (batch.Count == 1 || batch.Sum(SizeOf) <= Parcels.MaxBytes),
        Prepare => vote.From != group.PrimaryOf(vote.View), // the pre-prepare is the primary's vote
        _ => true,
    };

    private ReplicaState OnVote(ReplicaState state, Vote vote, Turn<PbftMessage> turn) =>
        Advance(state with { Votes = state.Votes.Set(vote.Number, state.Votes.Find(vote.Number).Set(KeyOf(vote), vote)) }, vote.Number, turn);

    /// <summary>Takes a sequence number through every phase for which the votes have arrived.</summary>
    private ReplicaState Advance(ReplicaState state, long number, Turn<PbftMessage> turn)
    {
        var votes = state.Votes.Find(number);
        if (state.IsActive && state.AcceptedAt(number) is null
            && votes.Find((Phase.PrePrepare, group.PrimaryOf(state.View))) is PrePrepare offered && offered.View == state.View)
        {
            state = Accept(Await(state.WithBatch(offered, offered.Batch), offered.Batch), offered, turn);
        }

        if (state.AcceptedAt(number) is { } accepted)
        {
            var matching = votes.Values.Where(vote => Matches(vote, accepted)).ToList();
            state = TryPrepare(state, accepted, [.. matching.OfType<Prepare>()], turn);
            state = TryCommit(state, accepted, [.. matching.OfType<Commit>()]);
        }

        votes = votes.RemoveAll(votes.Values.Where(vote => !MayCount(state, vote)).Select(KeyOf));
        return state with { Votes = votes.IsEmpty ? state.Votes.Remove(number) : state.Votes.Set(number, votes) };
    }

    private ReplicaState Accept(ReplicaState state, PrePrepare prePrepare, Turn<PbftMessage> turn)
    {
        Invariant.Require(state.AcceptedAt(prePrepare.Number) is null, "a replica accepts one pre-prepare for each view and number");
        if (!state.IsPrimary)
        {
            turn.Tell(_others, PrepareFor(prePrepare));
        }

        return state.With(prePrepare.Number, state.SlotAt(prePrepare.Number) with { Accepted = prePrepare with { Batch = [] } });
    }

    /// <summary>Two quorums share a loyal replica, which accepts one batch for each number. So only one can prepare in a view.</summary>
    private ReplicaState TryPrepare(ReplicaState state, PrePrepare accepted, Seq<Prepare> ofOthers, Turn<PbftMessage> turn)
    {
        var needed = Math.Max(0, group.Quorum - (state.IsPrimary ? 1 : 2)); // beside the pre-prepare and a backup's own prepare
        if (state.IsPrepared(accepted.Number) || ofOthers.Count < needed)
        {
            return state;
        }

        turn.Tell(_others, CommitFor(accepted));
        var prepares = state.IsPrimary ? ofOthers.Take(needed) : ofOthers.Take(needed).Add(PrepareFor(accepted));
        return state.With(accepted.Number, state.SlotAt(accepted.Number) with { Prepared = new Certificate(accepted, prepares) });
    }

    /// <summary>
    /// The paper's committed-local. It need not wait for the disk: a replica sends its commit only once its certificate is written, and
    /// those certificates are what keeps the batch in its place.
    /// </summary>
    private ReplicaState TryCommit(ReplicaState state, PrePrepare accepted, Seq<Commit> ofOthers) =>
        state.IsPrepared(accepted.Number) && !state.IsCommitted(accepted.Number) && 1 + ofOthers.Count >= CommitsNeeded
            ? state with { Unwritten = state.Unwritten.Set(accepted.Number, [CommitFor(accepted), .. ofOthers.Take(CommitsNeeded - 1)]) }
            : state;

    private Prepare PrepareFor(PrePrepare accepted) => keys.Sign(new Prepare(accepted.View, accepted.Number, accepted.Digest));

    private Commit CommitFor(PrePrepare accepted) => keys.Sign(new Commit(accepted.View, accepted.Number, accepted.Digest));

    private static (Phase, NodeId) KeyOf(Vote vote) => (vote switch { PrePrepare => Phase.PrePrepare, Prepare => Phase.Prepare, _ => Phase.Commit }, vote.From);
}
