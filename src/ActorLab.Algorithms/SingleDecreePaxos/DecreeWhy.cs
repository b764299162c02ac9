using ActorLab.Core;
using static ActorLab.Algorithms.Paxos.PaxosMessage;

namespace ActorLab.Algorithms.Paxos;

/// <summary>What a turn did, by the phases of section 2.2. It counts promises, and does not assume that they are a majority.</summary>
internal static class DecreeWhy
{
    public static string? Of(Happening turn) => (turn.Before, turn.After) switch
    {
        (ProposerState before, ProposerState after) => OfProposer(before, after, turn),
        (AcceptorState before, AcceptorState after) => OfAcceptor(before.Disk, after.Disk, turn),
        (LearnerState before, LearnerState after) => OfLearner(before, after, turn),
        _ => null,
    };

    private static string? OfProposer(ProposerState before, ProposerState after, Happening turn) =>
        (turn.Input, turn.Sent<PaxosMessage>()) switch
        {
            (_, Prepare(var number)) => $"selects the proposal number {number} and asks for promises (phase 1a)",
            (Input.Deliver(var sender, Promise promise), Accept(var proposal)) =>
                $"has {Counted.Of(before.Promised.Add(sender).Count, "promise")}, and proposes {Short(proposal.Value)}"
                + $"{ChoiceOf(proposal.Value, before.Highest, promise.Highest, sender.Node)} (phase 2a)",
            (Input.Deliver(_, Promise), _) when before.Phase != ProposerPhase.Preparing && before == after =>
                "that promise comes too late to count",
            (Input.Deliver(_, Promise promise), _) => before.Promised == after.Promised
                ? $"does not count that promise of {promise.Number}"
                : $"has {Counted.Of(after.Promised.Count, "promise")}, and waits for more",
            _ => null,
        };

    /// <summary>Compares a value with the highest-numbered proposal of the earlier promises and of the sender's.</summary>
    private static string ChoiceOf(string value, Proposal? earlier, Proposal? latest, NodeId sender)
    {
        var highest = earlier is null || latest?.Number > earlier.Value.Number ? latest : earlier;
        if (highest is not { Value: var reported })
        {
            return ": it knows of no accepted proposal";
        }

        return reported == value
            ? ", the value of the highest-numbered proposal that it knows"
            : $", although {(highest == latest ? sender.Name : "an acceptor")} reported {Short(reported)}";
    }

    private static string? OfAcceptor(AcceptorDisk before, AcceptorDisk after, Happening turn) => turn.Received switch
    {
        Prepare when turn.Sent<Promise>() is { } promise => $"{Promising(promise, before, after)} (phase 1b)",
        Prepare(var number) => before.Promised >= number
            ? $"sends no promise for {number}: it has promised {before.Promised} (phase 1b)"
            : $"sends no promise for {number}, although it remembers no promise as high (phase 1b)",
        Accept(var proposal) when PaxosAttempts.IsUnnumbered(proposal.Number) =>
            $"{(after.Accepted == proposal ? "accepts" : "does not accept")} {Short(proposal.Value)}",
        Accept(var proposal) => $"{Accepting(proposal, before, after, turn.Sent<Accepted>() is not null)} (phase 2b)",
        _ => null,
    };

    private static string Promising(Promise promise, AcceptorDisk before, AcceptorDisk after)
    {
        var flaw = before.Promised >= promise.Number ? $", although it had promised {before.Promised}"
            : after.Promised != promise.Number ? ", but does not store that"
            : "";
        var report = promise.Highest is { } highest ? $", and reports {Text(highest)}"
            : before.Accepted is { } hidden ? $", and does not report {Text(hidden)}"
            : "";
        return $"promises to accept nothing below {promise.Number}{flaw}{report}";
    }

    private static string Accepting(Proposal proposal, AcceptorDisk before, AcceptorDisk after, bool isAnnounced) =>
        (IsStored: after.Accepted == proposal, IsOutbid: before.Promised > proposal.Number) switch
        {
            (IsStored: true, _) when before == after => $"has accepted {Text(proposal)} already",
            (IsStored: true, IsOutbid: false) => $"accepts {Text(proposal)}: it remembers no higher promise",
            (IsStored: true, IsOutbid: true) => $"accepts {Text(proposal)}, although it had promised {before.Promised}",
            _ when isAnnounced => $"announces an acceptance, but does not store {Text(proposal)}",
            (_, IsOutbid: true) => $"does not accept {proposal.Number}: it has promised {before.Promised}",
            _ => $"does not accept {proposal.Number}, although it remembers no higher promise",
        };

    private static string? OfLearner(LearnerState before, LearnerState after, Happening turn) => turn.Input switch
    {
        Input.Deliver(var sender, Accepted(var proposal)) when after.Learned is { } value => before.Learned == value
            ? $"it already takes {Short(value)} as chosen"
            : $"has {Counted.Of(before.Acceptances.Find(proposal).Add(sender).Count, "acceptance")} of {proposal.Number}, "
                + $"and concludes that {Short(value)} is chosen (2.3)",
        Input.Deliver(_, Accepted(var proposal)) =>
            $"has {Counted.Of(after.Acceptances.Find(proposal).Count, "acceptance")} of {proposal.Number}, and waits for more",
        Input.Expire when after.Learned is null && turn.Sent<Ask>() is not null =>
            "it knows of no chosen value and may have missed one, so it asks (2.3)",
        _ => null,
    };

    private static string Text(Proposal proposal) => $"{Short(proposal.Value)} in {proposal.Number}";

    private static string Short(string value) => SafeText.Shorten(value, 20);
}
