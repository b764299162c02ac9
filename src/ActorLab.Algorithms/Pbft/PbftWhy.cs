using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>What a replica did in a turn. It counts the votes in the state, and does not assume that they are a quorum.</summary>
internal static class PbftWhy
{
    public static string? Of(Happening turn)
    {
        if (turn is not { Before: ReplicaState before, After: ReplicaState after })
        {
            return null;
        }

        return (turn.Received, turn.Sent<Vote>()) switch
        {
            _ when after.Executed > before.Executed => after.CommitsAt(after.Executed) is { IsEmpty: false } commits
                ? $"has {Counted.Of(commits.Count, "commit")} for number {after.Executed}, and executes the batch (4.2)"
                    + (commits.DistinctBy(commit => commit.Digest).Count() > 1 ? ", although they name different batches" : "")
                : $"has the state after number {after.Executed}",
            _ when after.View > before.View && !after.IsActive => $"gives up on the primary, and asks for view {after.View} (4.4)",
            _ when after.Disk.NewView is { } next && next.View != before.Disk.NewView?.View =>
                $"begins view {next.View}, on {Counted.Of(next.ViewChanges.Count, "request")} for it (4.4)",
            (Request or Bundle, PrePrepare offer) when after.IsPrimary =>
                $"as the primary it assigns number {offer.Number} to a batch (pre-prepare, 4.2)",
            (Vote vote, _) => OfVote(vote, before, after),
            (Request or Bundle, _) when !after.IsPrimary && after.Waiting.Count > before.Waiting.Count =>
                "a backup waits for the primary to order it",
            _ => null,
        };
    }

    private static string? OfVote(Vote vote, ReplicaState before, ReplicaState after)
    {
        var number = vote.Number;
        if (!before.IsPrepared(number) && after.IsPrepared(number) && after.SlotAt(number).Prepared is var (offer, prepares))
        {
            var matching = prepares.Count(prepare => Proofs.Match(prepare, offer));
            return $"takes number {number} as prepared, with the pre-prepare and {Counted.Of(matching, "matching prepare")} (4.2)";
        }

        return after.AcceptedAt(number) switch
        {
            { } accepted when accepted != before.AcceptedAt(number) => $"accepts batch {Brief(accepted)} as number {number} (4.2)",
            { } accepted when !Proofs.Match(vote, accepted) => $"that does not match its batch {Brief(accepted)} of view {accepted.View}",
            _ when before.Votes != after.Votes => $"logs it for number {number}",
            _ => ReferenceEquals(before, after) ? "ignores it" : null,
        };
    }

    private static string Brief(Vote vote) => PbftLive.Brief(vote.Digest);
}
