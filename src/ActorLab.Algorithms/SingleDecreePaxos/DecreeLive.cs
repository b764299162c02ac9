using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using static ActorLab.Algorithms.Paxos.PaxosMessage;

namespace ActorLab.Algorithms.Paxos;

/// <summary>Single-decree Paxos on the live page: what each acceptor has promised and accepted.</summary>
internal static class DecreeLive
{
    public static LiveForm Form { get; } = new()
    {
        Legend = "A ballot is round.proposer, and has its proposer's colour. A value is chosen once a majority has accepted it under one "
            + "ballot. Pause, propose on two nodes, and step to see a duel.",
        Rows = state => state switch
        {
            AcceptorState { Disk: var disk } =>
            [
                new("promised", disk.Promised is { } promised ? [CellOf($"{promised}", promised)] : []),
                new("accepted", disk.Accepted is { } accepted
                    ? [CellOf($"{Short(accepted.Value)} in {accepted.Number}", accepted.Number)]
                    : []),
            ],
            LearnerState learner =>
                [new("learned", learner.Learned is { } value ? [new StateCell(Short(value))] : []) { ShouldAgree = true }],
            _ => [],
        },
        Caption = state => (state as ProposerState)?.Phase switch
        {
            ProposerPhase.Preparing => "phase 1",
            ProposerPhase.Accepting => "phase 2",
            null => null,
            _ => "acceptor",
        },
        Collects = (state, lab) => state switch
        {
            ProposerState { Phase: ProposerPhase.Preparing } proposer =>
                new("promises", proposer.Promised.Count, Quorums.Majority(lab.Nodes.Count)),
            LearnerState { Acceptances.IsEmpty: false } learner =>
                new("acceptances", learner.Acceptances.Values.Max(heard => heard.Count), Quorums.Majority(lab.Nodes.Count)),
            _ => null,
        },
        Describe = value => value switch
        {
            Propose propose => $"propose {propose.Value}",
            Wish wish => wish.Value is null ? "chosen" : $"propose {wish.Value}",
            Decision decision => decision.Value is null ? "nothing is known" : $"{decision.Value} is chosen",
            _ => null,
        },
        Why = DecreeWhy.Of,
        Rate = 1,
    };

    private static StateCell CellOf(string text, Ballot ballot) => new(text, ballot.Proposer.Name[^1]);

    private static string Short(string value) => SafeText.Shorten(value, 20);
}
