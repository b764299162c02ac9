using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <content>Section 4.3: checkpoints bound the log, and bring a replica up to date that has fallen behind it.</content>
public partial class Replica
{
    protected virtual bool Confirms(Checkpoint one, Checkpoint other) => one.Digest == other.Digest;

    private ReplicaState TakeCheckpoint(ReplicaState state, Turn<PbftMessage> turn)
    {
        var snapshot = Snapshot.Of(state.Executed, state.Service, group.PageBytes);
        var checkpoint = keys.Sign(new Checkpoint(snapshot.Number, keys.DigestOf(snapshot.Digests)));
        turn.Tell(_others, checkpoint);
        return OnCheckpoint(state with { Tentative = state.Tentative.Set(snapshot.Number, snapshot) }, checkpoint);
    }

    private bool IsNews(ReplicaState state, Checkpoint checkpoint) =>
        group.IsBetweenWatermarks(state.Low, checkpoint.Number) && !state.Checkpoints.Find(checkpoint.Number).ContainsKey(checkpoint.From);

    /// <summary>It waits for its own checkpoint too: a replica that is only a little slower should not discard its log.</summary>
    private ReplicaState OnCheckpoint(ReplicaState state, Checkpoint checkpoint)
    {
        var heard = state.Checkpoints.Find(checkpoint.Number).Set(checkpoint.From, checkpoint);
        var proof = heard.Values.Where(one => Confirms(one, checkpoint)).ToSeq();
        return proof.Count >= group.Quorum && heard.ContainsKey(keys.Node)
            ? Stabilize(state, new StableCheckpoint(checkpoint.Number, checkpoint.Digest, proof))
            : state with { Checkpoints = state.Checkpoints.Set(checkpoint.Number, heard) };
    }

    /// <summary>Moves the watermarks, and discards everything below.</summary>
    private ReplicaState Stabilize(ReplicaState state, StableCheckpoint stable)
    {
        Invariant.Require(stable.Number > state.Low, "the low watermark only rises");
        var snapshot = state.Tentative.Find(stable.Number) is { } own && keys.DigestOf(own.Digests) == stable.Digest ? own : state.Disk.Snapshot;
        return state with
        {
            Disk = state.Disk.TruncatedAt(stable) with { Snapshot = snapshot },
            Votes = state.Votes.Above(stable.Number),
            Unwritten = state.Unwritten.Above(stable.Number),
            Tentative = state.Tentative.Above(stable.Number),
            Checkpoints = state.Checkpoints.Above(stable.Number),
            Fetched = [],
        };
    }

    private ReplicaState FetchFrom(Address source, ReplicaState state, Turn<PbftMessage> turn)
    {
        if (state.IsFetching)
        {
            turn.Tell(source, keys.Sign(new Fetch(state.Low, state.Fetched.Count)));
        }

        return state;
    }

    private static ReplicaState OnFetch(ReplicaState state, Fetch fetch, Turn<PbftMessage> turn)
    {
        if (fetch.Number < state.Low)
        {
            turn.Tell(PbftGroup.ReplicaOn(fetch.From), state.Disk.Stable);
        }
        else if (state.Disk.Snapshot is { } snapshot && snapshot.Number == fetch.Number && fetch.Index >= 0 && fetch.Index < snapshot.Pages.Count)
        {
            turn.Tell(PbftGroup.ReplicaOn(fetch.From), new Page(snapshot.Digests, snapshot.Pages[fetch.Index]));
        }

        return state;
    }

    private bool IsNextPage(ReplicaState state, Page page) => state.IsFetching && keys.DigestOf(page.Digests) == state.Disk.Stable.Digest
        && PbftKeys.HashOf(page.Bytes.Span) == page.Digests.ElementAtOrDefault(state.Fetched.Count);

    private ReplicaState OnPage(ReplicaState state, Address sender, Page page, Turn<PbftMessage> turn)
    {
        var pages = state.Fetched.Add(page.Bytes);
        if (pages.Count < page.Digests.Count)
        {
            return FetchFrom(sender, state with { Fetched = pages }, turn);
        }

        turn.Note($"installs checkpoint {state.Low}");
        var snapshot = new Snapshot(state.Low, page.Digests, pages);
        var service = snapshot.Restore();
        state = state with
        {
            Disk = state.Disk with { Snapshot = snapshot },
            Service = service,
            Executed = snapshot.Number,
            Waiting = [.. state.Waiting.Where(service.IsNew)],
            Fetched = [],
            Recent = [],
        };
        turn.Tell(sender, StatusOf(state));
        return state;
    }
}
