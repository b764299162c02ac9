using ActorLab.Algorithms.Liars;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>How a replica lies. It signs with its own key only.</summary>
internal static class PbftLies
{
    public static Seq<TraitorStrategy> For(Map<NodeId, PbftKeys> keys)
    {
        var nodes = keys.Keys.ToSet();
        return
        [
            new(StoreLies.TwoFaced, (self, to, truth) => [TraitorStrategy.Deceives(nodes, self, to) ? Rewrite(self, truth, OtherFace) : truth]),
            TraitorStrategy.Silent,
            new(StoreLies.StaleView, (self, _, truth) => [Rewrite(self, truth, (own, _) => Stale(own))]),
            new(StoreLies.WrongDigest, (self, _, truth) =>
                [truth is Page page ? page with { Bytes = page.Bytes.Skip(1) } : Rewrite(self, truth, (own, _) => Garbled(own))]),
            new(StoreLies.LieToClients, (self, _, truth) =>
                [truth is Reply reply ? keys[self.Node].Sign(Forged(reply)) : truth]),
            new("forge", (self, _, truth) => [Rewrite(self, truth, Forged)]),

            // Both faces to everybody: the network decides which one arrives first, so the checker tries every split.
            new("double-talk", (self, _, truth) => [truth, Rewrite(self, truth, OtherFace)]),
        ];

        object Rewrite(Address self, object truth, Func<Signed, PbftKeys, Signed?> lie) =>
            truth is Signed own && own.From == self.Node && lie(own, keys[self.Node]) is { } said ? keys[self.Node].Sign(said) : truth;
    }

    /// <summary>A consistent second story, in which every sequence number holds the null request and nothing ever prepared.</summary>
    private static Signed? OtherFace(Signed truth, PbftKeys keys) => truth switch
    {
        PrePrepare prePrepare => prePrepare with { Digest = PbftKeys.NullDigest, Batch = [] },
        Vote vote => vote with { Digest = PbftKeys.NullDigest },
        ViewChange change => change with { Prepared = [] },
        NewView next => next with { PrePrepares = [.. next.PrePrepares.Select(one => keys.Sign(one with { Digest = PbftKeys.NullDigest }))] },
        _ => null,
    };

    private static Signed? Stale(Signed truth) => truth switch
    {
        Vote vote => vote with { View = vote.View - 1 },
        ViewChange change => change with { View = change.View - 1 },
        NewView next => next with { View = next.View - 1 },
        Reply reply => reply with { View = reply.View - 1 },
        _ => null,
    };

    private static Signed? Garbled(Signed truth) => truth switch
    {
        Vote vote => vote with { Digest = "wrong" },
        Checkpoint checkpoint => checkpoint with { Digest = "wrong" },
        _ => null,
    };

    private static Reply Forged(Reply truth) => truth with
    {
        Result = StoreLies.Forge(truth.Result),
        Others = [.. truth.Others.Select(one => (one.Timestamp, StoreLies.Forge(one.Result)))],
    };

    /// <summary>Alters what clients asked for. The digest fits, but their signatures no longer do.</summary>
    private static PrePrepare? Forged(Signed truth, PbftKeys keys)
    {
        if (truth is not PrePrepare prePrepare)
        {
            return null;
        }

        var batch = prePrepare.Batch.Select(request => request with { Operation = StoreLies.Forge(request.Operation) }).ToSeq();
        return prePrepare with { Batch = batch, Digest = keys.DigestOf(batch) };
    }
}
