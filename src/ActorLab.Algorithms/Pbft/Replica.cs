using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>
/// A replica of PBFT. This file has its inputs and the requests of clients (section 4.1). The three phases, checkpoints, view changes
/// and retransmission each have their own.
/// </summary>
public partial class Replica(PbftGroup group, PbftKeys keys) : IRole<ReplicaState, ReplicaDisk, PbftMessage>
{
    /// <summary>Beyond these limits requests are dropped, and their clients send them again.</summary>
    private const int MaxWaiting = 2_048, MaxWaitingBytes = 64 << 20;

    private readonly Proofs _proofs = new(group, keys);
    private readonly Seq<Address> _others = [.. group.Replicas.Where(replica => replica.Node != keys.Node)];

    public ReplicaDisk EmptyDisk { get; } = new(0, null, StableCheckpoint.Initial, null, default, default);

    public ReplicaState Boot(ReplicaDisk disk, Turn<PbftMessage> turn)
    {
        var restored = new ReplicaState(disk, disk.Snapshot?.Restore() ?? Service.For(group.Nodes), disk.Snapshot?.Number ?? 0)
        {
            IsPrimary = group.PrimaryOf(disk.View) == keys.Node,
        };
        var (state, _) = turn.Nest<PbftMessage, ReplicaState>(muted => Execute(restored, muted)); // the replies went out before the crash
        if (group.Model is null)
        {
            turn.Start(_tick);
        }

        state = Await(state, group.Model?.Requests ?? []);
        return Settle(restored, state.IsActive ? state : AskForView(state, state.View, turn), turn);
    }

    /// <summary>Signatures are checked last, because most late messages can be dropped without.</summary>
    public ReplicaState Receive(ReplicaState state, Address sender, PbftMessage message, Turn<PbftMessage> turn) => Settle(state, message switch
    {
        Request request when IsGenuine(state, request) => OnRequests(state, sender, [request], turn),
        Bundle { Requests: { Count: <= BundleSigner.MaxMessages } all } when all.All(request => IsGenuine(state, request)) =>
            OnRequests(state, sender, all, turn),
        Vote vote when IsNews(state, vote) && IsValid(state, vote) => OnVote(state, vote, turn),
        PrePrepare late when BringsMissingBatch(state, late) => state.WithBatch(late, late.Batch),
        Checkpoint checkpoint when IsNews(state, checkpoint) && _proofs.IsAuthentic(checkpoint) => OnCheckpoint(state, checkpoint),
        ViewChange change when IsNews(state, change) && _proofs.IsValid(change) => OnViewChange(state, change, turn),
        NewView next when IsAhead(state, next.View) && _proofs.IsJustified(next, state.ViewChanges) && CarriesOver(next) => Enter(state, next, turn),
        Status status => OnStatus(state, status, turn),
        Committed committed when IsNews(state, committed) && _proofs.IsValid(committed) => OnCommitted(state, committed),
        StableCheckpoint stable when stable.Number > state.Low && _proofs.IsValid(stable) => FetchFrom(sender, Stabilize(state, stable), turn),
        Fetch fetch when _proofs.IsAuthentic(fetch) => OnFetch(state, fetch, turn),
        Page page when IsNextPage(state, page) => OnPage(state, sender, page, turn),
        _ => state, // old, repeated or false
    }, turn);

    public ReplicaState Expire(ReplicaState state, Timer timer, Turn<PbftMessage> turn) =>
        timer.Name == _tick.Name ? OnTick(state, turn) : Settle(state, Suspect(state, turn), turn);

    /// <summary>The client's signature keeps a primary from making requests up.</summary>
    protected virtual bool IsGenuine(ReplicaState state, Request request) => state.Waiting.Contains(request) || _proofs.IsValid(request);

    /// <summary>Does whatever an input has made possible.</summary>
    private ReplicaState Settle(ReplicaState before, ReplicaState state, Turn<PbftMessage> turn)
    {
        for (var last = before; !ReferenceEquals(last, state);)
        {
            last = state;
            state = Propose(Execute(state, turn), turn);
        }

        SetViewTimer(before, state, turn);
        return state;
    }

    private ReplicaState OnRequests(ReplicaState state, Address sender, Seq<Request> requests, Turn<PbftMessage> turn)
    {
        if (sender.Role == PbftGroup.ClientRole)
        {
            Answer(state, requests, turn);
            if (!state.IsPrimary && requests.Where(state.Service.IsNew).ToSeq() is [_, ..] fresh)
            {
                turn.Tell(PbftGroup.ReplicaOn(group.PrimaryOf(state.View)), Bundle.Of(fresh));
            }
        }

        return Await(state, requests);
    }

    private static ReplicaState Await(ReplicaState state, Seq<Request> requests)
    {
        var fresh = requests.Where(request => state.Service.IsNew(request) && !state.Waiting.Any(known => IdOf(known) == IdOf(request)))
            .DistinctBy(IdOf).ToSeq();
        return fresh.IsEmpty || state.Waiting.Count >= MaxWaiting || state.Waiting.Sum(SizeOf) >= MaxWaitingBytes
            ? state
            : state with { Waiting = state.Waiting.AddRange(fresh) };
    }

    /// <summary>Batches may commit in any order, but they execute in the order of their numbers.</summary>
    private ReplicaState Execute(ReplicaState state, Turn<PbftMessage> turn)
    {
        while (!state.IsFetching && state.CommitsAt(state.Executed + 1) is [var commit, ..] && state.BatchOf(commit) is { } batch)
        {
            state = state with { Service = state.Service.Execute(batch, commit.Number) };
            Answer(state, batch, turn);
            state = state with
            {
                Executed = commit.Number,
                Waiting = [.. state.Waiting.Where(state.Service.IsNew)],
                Attempts = 0,
                Recent = state.Recent.Skip(state.Recent.Count < group.Window ? 0 : 1).Add(new(commit.Number, commit.View, commit.Digest, batch.Count)),
            };
            state = state.Executed % group.Period == 0 ? TakeCheckpoint(state, turn) : state;
        }

        return state;
    }

    /// <summary>Sends each client the results of those of its requests that have executed, in as few replies as they fit.</summary>
    private void Answer(ReplicaState state, Seq<Request> requests, Turn<PbftMessage> turn)
    {
        foreach (var ofClient in group.Model is null ? requests.GroupBy(request => request.From) : [])
        {
            var results = ofClient.Select(request => (request.Timestamp, Result: state.Service.ReplyTo(request)!))
                .Where(one => one.Result is not null).ToSeq();
            foreach (var parcel in Parcels.Of(results, group.MaxBatch, one => Canonical.Bytes(one.Result).Length))
            {
                var reply = new Reply(state.View, ofClient.Key, parcel[0].Timestamp, parcel[0].Result) { Others = parcel.Skip(1) };
                turn.Tell(new Address(ofClient.Key, PbftGroup.ClientRole), keys.Sign(reply));
            }
        }
    }

    private static (long, NodeId) IdOf(Request request) => (request.Timestamp, request.From);

    private static int SizeOf(Request request) => KvStore.Instance.SizeOf(request.Operation);
}
