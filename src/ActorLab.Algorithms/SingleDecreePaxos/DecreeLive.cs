using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using static ActorLab.Algorithms.Paxos.PaxosMessage;

namespace ActorLab.Algorithms.Paxos;

/// <summary>
/// Single-decree Paxos on the live page: what each acceptor has promised and accepted, and why, by the phases of section 2.2.
/// </summary>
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
            Wish wish => wish.Value is null ? "chosen" : $"propose {wish.Value}",
            Decision decision => decision.Value is null ? "nothing is known" : $"{decision.Value} is chosen",
            _ => null,
        },
        Why = Why,
        Rate = 1,
    };

    private static string? Why(Happening turn) => (turn.Received, turn.After, turn.Sent<PaxosMessage>()) switch
    {
        (_, ProposerState, Prepare(var number)) => $"selects the proposal number {number} and asks for promises (phase 1a)",
        (Prepare, _, Promise(var number, var highest)) => $"promises to accept nothing below {number}"
            + (highest is { } one ? $", and reports {Short(one.Value)} in {one.Number} (phase 1b)" : " (phase 1b)"),
        (Prepare(var number), AcceptorState acceptor, _) =>
            $"does not answer {number}: it has promised {acceptor.Disk.Promised} (phase 1b)",
        (Promise promise, _, Accept(var proposal)) => $"a majority has promised, so it proposes {Short(proposal.Value)}"
            + ((promise.Highest ?? ((ProposerState)turn.Before!).Highest) is null
                ? ": none reported a proposal, so it is free to choose (phase 2a)"
                : ", the value of the highest-numbered proposal that they reported (phase 2a)"),
        (Promise, ProposerState proposer, _) => ReferenceEquals(turn.Before, turn.After)
            ? "that promise comes too late to count"
            : $"has {Counted.Of(proposer.Promised.Count, "promise")}: no majority yet",
        (Accept(var proposal), _, Accepted) =>
            $"accepts {Short(proposal.Value)} in {proposal.Number}: it has promised nothing higher (phase 2b)",
        (Accept(var proposal), AcceptorState acceptor, _) =>
            $"does not accept {proposal.Number}: it has promised {acceptor.Disk.Promised} (phase 2b)",
        (Accepted(var proposal), LearnerState { Learned: { } value }, _) => turn.Before is LearnerState { Learned: null }
            ? $"a majority has accepted {proposal.Number}, so {Short(value)} is chosen (2.3)"
            : "it already knows what is chosen",
        (Accepted(var proposal), LearnerState learner, _) =>
            $"has {Counted.Of(learner.Acceptances.Find(proposal).Count, "acceptance")} of {proposal.Number}: no majority yet",
        (null, LearnerState, Ask) => "it knows of no chosen value and may have missed one, so it asks (2.3)",
        _ => null,
    };

    private static StateCell CellOf(string text, Ballot ballot) => new(text, ballot.Proposer.Name[^1]);

    private static string Short(string value) => SafeText.Shorten(value, 20);
}
