using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <content>The paper leaves retransmission out. Here a replica that is idle or stuck says where it is, and the others send what it lacks.</content>
public partial class Replica
{
    private readonly Timer _tick = Timer.Fixed("status", group.Timeout / 5);

    private ReplicaState OnTick(ReplicaState state, Turn<PbftMessage> turn)
    {
        turn.Start(_tick);
        if (state.AtLastTick != (state.Executed, state.Fetched.Count))
        {
            return state with { AtLastTick = (state.Executed, state.Fetched.Count) };
        }

        turn.Tell(_others, StatusOf(state));
        if (state.Waiting is [var oldest, ..])
        {
            turn.Tell(_others, oldest); // its client may have given up, and one backup alone cannot change the view
        }

        state = state.WithCommitsWritten(); // so that it can execute them again after a crash, without the others
        return state.IsFetching ? FetchFrom(turn.Choose(_others), state, turn) : state;
    }

    private Status StatusOf(ReplicaState state) => keys.Sign(new Status(state.View, state.IsActive, state.Low, state.Executed));

    private ReplicaState OnStatus(ReplicaState state, Status status, Turn<PbftMessage> turn)
    {
        var missing = MissingProofs(state, status).Concat(MissingSlots(state, status)).ToList();
        if (missing.Count > 0 && _proofs.IsAuthentic(status))
        {
            missing.ForEach(message => turn.Tell(PbftGroup.ReplicaOn(status.From), message));
        }

        return state;
    }

    private IEnumerable<PbftMessage> MissingProofs(ReplicaState state, Status peer)
    {
        if (peer.Stable < state.Low)
        {
            yield return state.Disk.Stable;
        }

        foreach (var number in state.Tentative.Keys.Where(number => number > peer.Stable))
        {
            yield return state.Checkpoints[number][keys.Node];
        }

        if (state.View > 0 && (peer.View < state.View || (peer.View == state.View && !peer.IsActive)))
        {
            yield return state.IsActive ? state.Disk.NewView! : state.ViewChanges[keys.Node];
        }
    }

    private IEnumerable<PbftMessage> MissingSlots(ReplicaState state, Status peer)
    {
        var bytes = 0;
        foreach (var number in state.Disk.Log.Keys.Where(number => number > peer.Executed).TakeWhile(_ => bytes < 4 * Parcels.MaxBytes))
        {
            if (state.CommitsAt(number) is [var commit, ..] && state.BatchOf(commit) is { } decided)
            {
                bytes += decided.Sum(SizeOf);
                yield return new Committed(state.CommitsAt(number), decided);
            }
            else if (peer.View == state.View && state.AcceptedAt(number) is { } accepted)
            {
                if (state.BatchOf(accepted) is { } batch)
                {
                    bytes += batch.Sum(SizeOf);
                    yield return accepted with { Batch = batch };
                }

                if (!state.IsPrimary)
                {
                    yield return PrepareFor(accepted);
                }

                if (state.IsPrepared(number))
                {
                    yield return CommitFor(accepted);
                }
            }
        }
    }

    /// <summary>A new view names its batches by digest only.</summary>
    private bool BringsMissingBatch(ReplicaState state, PrePrepare late) => state.AcceptedAt(late.Number) is { } accepted
        && accepted.Digest == late.Digest && state.BatchOf(accepted) is null && keys.DigestOf(late.Batch) == late.Digest;

    private bool IsNews(ReplicaState state, Committed committed) =>
        committed.Proof is [{ } commit, ..] && group.IsBetweenWatermarks(state.Low, commit.Number)
        && (state.CommitsAt(commit.Number) is not [var known, ..] || state.BatchOf(known) is null);

    private static ReplicaState OnCommitted(ReplicaState state, Committed committed)
    {
        var commit = committed.Proof[0];
        return state.WithBatch(commit, committed.Batch).With(commit.Number, state.SlotAt(commit.Number) with { Commits = committed.Proof });
    }
}
