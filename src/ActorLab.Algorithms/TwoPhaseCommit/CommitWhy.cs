using ActorLab.Core;
using static ActorLab.Algorithms.AtomicCommit.CommitMessage;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>What a coordinator or a participant did in a turn, read from its states.</summary>
internal static class CommitWhy
{
    public static string? Of(Happening turn) => (turn.Before, turn.After) switch
    {
        (CoordinatorState before, CoordinatorState after) => OfCoordinator(before, after, turn),
        (ParticipantState before, ParticipantState after) => OfParticipant(before.Log, after.Log, turn),
        _ => null,
    };

    private static string? OfCoordinator(CoordinatorState before, CoordinatorState after, Happening turn)
    {
        if (turn.Sent<Decide>() is not var (id, decision) || before.Open.Find(id) is not { } voting)
        {
            return turn.Received is Vote { Yes: true } vote && after.Open.Find(vote.Transaction) is { } open
                ? $"has {VotesOf(open)}"
                : null;
        }

        if (turn.Input is Input.Deliver(var voter, Vote { Yes: true }))
        {
            voting = voting with { Yes = voting.Yes.Add(voter.Node) };
        }

        var isUnanimous = voting.Yes == voting.Participants;
        var writing = after.Disk.Committed.ContainsKey(id) ? "writes that down" : "does not write that down";
        return decision switch
        {
            _ when after.Open.ContainsKey(id) => $"answers {decision}, although it still collects votes on {id}",
            Decision.Commit when isUnanimous => $"all have voted Yes, so it decides Commit and {writing}",
            Decision.Commit => $"decides Commit, although it has only {VotesOf(voting)}",
            _ when turn.Received is Vote { Yes: false } => "decides Abort: one No is enough",
            _ when turn.Input is Input.Expire && !isUnanimous => "not all votes came in time, so it decides Abort",
            _ => $"decides Abort, with {VotesOf(voting)}",
        };
    }

    private static string? OfParticipant(IParticipantLog before, IParticipantLog after, Happening turn) => turn.Sent<CommitMessage>() switch
    {
        Vote { Yes: true } vote when after.IsInDoubt(vote.Transaction) =>
            "votes Yes: that is on its disk, and it is in doubt until it hears the decision",
        Vote { Yes: true } vote => after.Decided.TryGetValue(vote.Transaction, out var decision)
            ? $"votes Yes, and has already decided {decision}"
            : "votes Yes, but does not write that down",
        Vote no => $"votes No: {no.Why}",
        DecisionRequest(var id) when after.IsInDoubt(id) => "it voted Yes and knows no decision, so it can only ask and wait",
        _ when turn.Input is Input.Expire && after.Decided.Keys.Where(before.IsInDoubt).ToList() is [var id, ..] =>
            $"decides {after.Decided[id]} on its own, although it voted Yes to {id} and has heard no decision",
        _ => null,
    };

    private static string VotesOf(Voting voting) => $"{voting.Yes.Count} of {voting.Participants.Count} Yes votes";
}
