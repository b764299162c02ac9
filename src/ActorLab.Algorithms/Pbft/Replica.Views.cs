using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <content>Sections 4.4 and 4.5.2: replacing the primary.</content>
public partial class Replica
{
    private const int MaxDoublings = 6;

    protected virtual ReplicaState Suspect(ReplicaState state, Turn<PbftMessage> turn) => AskForView(state, state.View + 1, turn);

    /// <summary>The set P.</summary>
    protected virtual Seq<Certificate> CertificatesOf(ReplicaState state) => [.. state.Disk.Log.Values.Select(slot => slot.Prepared).OfType<Certificate>()];

    /// <summary>The new primary may be a traitor too, so each backup computes O again.</summary>
    protected virtual bool CarriesOver(NewView next) =>
        next.PrePrepares.Select(one => (one.Number, one.Digest)).SequenceEqual(Proofs.CarriedOver(next.ViewChanges));

    /// <summary>The timer starts over whenever the replica waits for something else. Each fruitless view change doubles it.</summary>
    private void SetViewTimer(ReplicaState before, ReplicaState state, Turn<PbftMessage> turn)
    {
        var awaited = Awaited(state);
        if (awaited == Awaited(before))
        {
            return;
        }

        var timer = Timer.Fixed("view", group.Timeout * (1 << Math.Clamp(state.Attempts - 1, 0, MaxDoublings)));
        if (awaited is null)
        {
            turn.Cancel(timer);
        }
        else
        {
            turn.Start(timer);
        }
    }

    /// <summary>
    /// A backup waits for its oldest request, so a primary cannot starve one client by serving others. During a view change it waits for
    /// the new view, but only once a quorum wants it: a replica that is cut off must not run through the views alone.
    /// </summary>
    private (long View, Request? Request)? Awaited(ReplicaState state) => state switch
    {
        _ when state.View >= group.Model?.LastView => null,
        { IsActive: false } when state.ViewChanges.Count >= group.Quorum => (state.View, null),
        { IsActive: true, IsFetching: false, Waiting: [var oldest, ..] } when !state.IsPrimary => (state.View, oldest),
        _ => null,
    };

    private ReplicaState AskForView(ReplicaState state, long view, Turn<PbftMessage> turn)
    {
        turn.Note($"asks for view {view}");
        var change = keys.Sign(new ViewChange(view, state.Disk.Stable, CertificatesOf(state)));
        turn.Tell(_others, change);
        state = state with { Disk = state.Disk with { View = view }, IsPrimary = group.PrimaryOf(view) == keys.Node, Attempts = state.Attempts + 1 };
        return OnViewChange(Recount(state, turn), change, turn);
    }

    private static bool IsAhead(ReplicaState state, long view) => view > state.View || (view == state.View && !state.IsActive);

    private static bool IsNews(ReplicaState state, ViewChange change) =>
        IsAhead(state, change.View) && change.View > (state.ViewChanges.Find(change.From)?.View ?? 0);

    private ReplicaState OnViewChange(ReplicaState state, ViewChange change, Turn<PbftMessage> turn)
    {
        state = state with { ViewChanges = state.ViewChanges.Set(change.From, change) };
        var wanted = group.CredibleView(state.ViewChanges.Values.Select(one => one.View));
        if (wanted > state.View)
        {
            return AskForView(state, wanted, turn); // f + 1 have left, so this view can make no more progress
        }

        var changes = state.ViewChanges.Values.Where(one => one.View == state.View).ToSeq();
        if (!state.IsPrimary || changes.Count < group.Quorum)
        {
            return state;
        }

        var carried = Proofs.CarriedOver(changes).Select(one => keys.Sign(new PrePrepare(state.View, one.Number, one.Digest)));
        var next = keys.Sign(new NewView(state.View, changes, [.. carried]));
        turn.Tell(_others, next);
        return Enter(state, next, turn);
    }

    /// <summary>The phases run again for everything in O, even where it has executed: others may need the votes.</summary>
    private ReplicaState Enter(ReplicaState state, NewView next, Turn<PbftMessage> turn)
    {
        state = state with { Disk = state.Disk with { View = next.View, NewView = next }, IsPrimary = next.From == keys.Node };
        var stable = Proofs.LatestStable(next.ViewChanges);
        state = stable.Number > state.Low ? Stabilize(state, stable) : state;
        foreach (var prePrepare in next.PrePrepares.Where(one => one.Number > state.Low))
        {
            state = Advance(Accept(state, prePrepare, turn), prePrepare.Number, turn);
        }

        return Recount(state, turn);
    }

    /// <summary>Drops what belongs to past views, and counts the votes that arrived early.</summary>
    private ReplicaState Recount(ReplicaState state, Turn<PbftMessage> turn)
    {
        var past = state.ViewChanges.Values.Where(change => !IsAhead(state, change.View)).Select(change => change.From);
        return state.Votes.Keys.Aggregate(state with { ViewChanges = state.ViewChanges.RemoveAll(past) }, (now, number) => Advance(now, number, turn));
    }
}
