using ActorLab.Core;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>Two-phase commit on the live page: the accounts and what is held on them.</summary>
internal static class CommitLive
{
    public static LiveForm Form { get; } = new()
    {
        Legend = "A dashed account has money held for a transfer whose decision the participant has not heard.",
        Rows = state => state is ParticipantState<ParticipantDisk> participant ? [AccountsOf(participant.Disk)] : [],
        Caption = state => state switch
        {
            CoordinatorState { Open.IsEmpty: false } => "coordinating",
            ParticipantState<ParticipantDisk> participant => participant.Disk.Prepared.IsEmpty ? "idle" : "in doubt",
            _ => null,
        },
        Collects = (state, _) => (state as CoordinatorState)?.Open.Values.FirstOrDefault() is { } voting
            ? new("Yes votes", voting.Yes.Count, voting.Participants.Count)
            : null,
        Why = CommitWhy.Of,
        Describe = value => value switch
        {
            CommitCommand.Transfer transfer => $"transfer {transfer.From} {string.Join(",", transfer.To)} {transfer.Amount}",
            CommitReply.Ledgers ledgers => string.Join(
                ", ",
                ledgers.Nodes.SelectMany(node => node.Value.Balances, (node, account) => $"{account.Key}@{node.Key} has {account.Value}")),
            CommitReply.Committed committed => $"committed {committed.Transaction}",
            _ => null,
        },
        Explain = (property, world) => world.Observed(CommitObserver.Courses).ById
            .Where(one => CommitProperties.BrokenBy(one.Value).Contains(property))
            .Select(one => $"{one.Value.Yes.Count} of {one.Value.Participants.Count} participants had voted Yes to {one.Key}, and "
                + string.Join(", ", one.Value.Decisions.Select(made => $"{made.Key} had decided {string.Join(" and ", made.Value)}")))
            .FirstOrDefault(),
        Mutants =
        [
            new(CommitMutants.All.Single(mutant => mutant.Name == "aborts-in-doubt"),
                nodes => $"participants={nodes} coordinators={nodes} apart=0 accounts=3", new LinkRule.Drop { Message = "Decide" }),
        ],
    };

    private static StateRow AccountsOf(ParticipantDisk disk) => new(
        "accounts",
        [.. disk.Balances.Select((account, i) => disk.HeldOf(account.Key) is var held and > 0
            ? new StateCell($"{account.Key}: {account.Value}, {held} held", i, IsPending: true)
            : new StateCell($"{account.Key}: {account.Value}", i))])
    {
        Note = disk.Prepared.IsEmpty ? null : $"{disk.Prepared.Count} in doubt",
    };
}
