using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>Three-phase commit on the live page: the accounts as in two-phase commit, and each open transaction's state.</summary>
internal static class ThreePhaseLive
{
    public static LiveForm Form { get; } = new()
    {
        Legend = "A dashed account has money on hold. A site that is cut off from the others aborts from w (voted Yes) and commits from p (prepared).",
        Rows = state => state is SiteState { Disk: var disk }
            ? [.. CommitLive.Form.Rows!(new ParticipantState<ParticipantDisk>(disk.Accounts())), OpenOf(disk)]
            : [],
        Why = Unearned,
        Caption = state => state is not SiteState { Disk: var disk } ? null : disk.Open.IsEmpty ? "idle" : disk.Prepared.IsEmpty ? "waiting" : "prepared",
        Describe = CommitLive.Form.Describe,
        Explain = (_, world) => Wrongs(world).FirstOrDefault(),
        Mutants =
        [
            new(ThreePhaseMutants.All.Single(mutant => mutant.Name == "takes-silence-for-yes"), nodes => $"sites={nodes} accounts=3",
                new LinkRule.Drop { Message = nameof(SiteMessage.VoteRequest) })
            {
                Adapt = ThreePhaseScenario.ForCluster,
            },
        ],
    };

    private static IEnumerable<string> Wrongs(IWorld world) =>
        from one in world.Observed(ThreePhaseProperties.Transactions)
        let silent = one.Value.Sites.Except(one.Value.Yes)
        where !one.Value.Committed.IsEmpty && !(one.Value.Aborted.IsEmpty && silent.IsEmpty)
        select $"transaction {one.Key} was committed by {string.Join(", ", one.Value.Committed)} "
            + (one.Value.Aborted.IsEmpty ? $"without a Yes from {string.Join(", ", silent)}" : $"and aborted by {string.Join(", ", one.Value.Aborted)}");

    private static StateRow OpenOf(SiteDisk disk) =>
        new("open", [.. disk.Open.Keys.Take(StateRow.MaxCells).Select(id => new StateCell($"{id}: {disk.StateOf(id)}", id.Number))]);

    /// <summary>The site's note that all have voted is a point in its code, which wrong code can reach too early.</summary>
    private static string? Unearned(Happening turn)
    {
        if (turn is not { Before: SiteState before, After: SiteState after } || !turn.Effects.Contains(new Effect.Note(Site.VotesPoint)))
        {
            return null;
        }

        var voter = turn.Input is Input.Deliver(var sender, SiteMessage.Vote { Objection: null }) ? sender.Node : (NodeId?)null;
        var silent = before.Rounds.Where(round => round.Value != after.Rounds.Find(round.Key))
            .SelectMany(round => round.Value.Missing).Where(site => site != voter).ToList();
        return silent.Count == 0 ? null : $"goes on towards Commit, although it has no Yes from {string.Join(", ", silent)}";
    }
}
