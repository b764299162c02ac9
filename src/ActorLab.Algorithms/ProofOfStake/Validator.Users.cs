using ActorLab.Algorithms.Blocks;
using ActorLab.Core;
using static ActorLab.Algorithms.Casper.StakeMessage;
using static ActorLab.Algorithms.Casper.StakeTransaction;

namespace ActorLab.Algorithms.Casper;

/// <content>The commands of users, including the offences that they can order.</content>
public partial class Validator : IServes<ValidatorState, StakeCommand, StakeMessage>
{
    private const int ForgedReward = 1000;

    public ValidatorState Serve(ValidatorState state, Invoke invoke, StakeCommand command, Turn<StakeMessage> turn)
    {
        switch (command)
        {
            case StakeCommand.Join(var amount):
                return Submit(state, new Deposit(Self, amount), $"{Self} deposits {amount} and joins", invoke, turn);

            case StakeCommand.Leave:
                return Submit(state, new Withdraw(Self), $"{Self} withdraws and leaves", invoke, turn);

            case StakeCommand.VoteTwice or StakeCommand.Forge when state.Registry.DepositOf(Self) == 0:
                turn.Refuse(invoke.Operation, $"{Self} has no deposit to lose.");
                return state;

            case StakeCommand.VoteTwice(var surround):
                var votes = ConflictingVotes(state.Registry.Target, surround);
                state = Offend(state, new NewTransactions([.. votes.Select(vote => vote.SignedBy(signer))]), turn);
                turn.Answer(invoke.Operation, new Report([.. votes.Select(vote => $"{vote}")]));
                return state;

            case StakeCommand.Forge:
                // Peers ignore a block whose parent they lack, and the head may be on a branch that they never see.
                var block = new StakeBlock(state.Finalized.Hash, SlotOf(turn), Self, ForgedReward, []).SignedBy(signer);
                state = Offend(state, new NewBlocks([block]), turn);
                turn.Answer(invoke.Operation, new Report($"{Self} signs block {block.Hash}, which pays it {ForgedReward} instead of {StakeRules.Reward}"));
                return state;

            case StakeCommand.Behave(var conduct):
                turn.Answer(invoke.Operation, new Report($"{Self}'s conduct is now {StakeReports.NameOf(conduct)}"));
                return state with { Disk = state.Disk with { Conduct = conduct, HasCheated = state.Disk.HasCheated || conduct == Conduct.EveryFork } };

            default: // The rest only read.
                turn.Answer(invoke.Operation, command is StakeCommand.ShowForks ? StakeReports.Branches(state) : StakeReports.Validators(state.Registry));
                return state;
        }
    }

    private ValidatorState Submit(ValidatorState state, Statement request, string effect, Invoke invoke, Turn<StakeMessage> turn)
    {
        if ((state.Registry.Refusal(request) ?? (state.Pool.ContainsKey(request.Key) ? $"{Self} has already asked for that." : null)) is { } refusal)
        {
            turn.Refuse(invoke.Operation, refusal);
            return state;
        }

        var signed = request.SignedBy(signer);
        turn.Tell(_peers, new NewTransactions([signed]));
        turn.Answer(invoke.Operation, new Report($"{effect} two dynasties after a block includes this"));
        return Keep(state with { Disk = state.Disk with { Request = signed } }, signed);
    }

    private ValidatorState Offend(ValidatorState state, StakeMessage offence, Turn<StakeMessage> turn)
    {
        turn.Tell(_peers, offence);
        return state with { Disk = state.Disk with { HasCheated = true, Offence = offence } };
    }

    /// <summary>The commandments only look at heights, so invented checkpoints will do.</summary>
    private Seq<Vote> ConflictingVotes(Checkpoint latest, bool surround)
    {
        return surround ? [new(Self, latest, Invented(3, "a")), new(Self, Invented(1, "b"), Invented(2, "c"))]
            : [new(Self, latest, Invented(1, "a")), new(Self, latest, Invented(1, "b"))];

        Checkpoint Invented(int ahead, string name) => new(latest.Epoch + ahead, Hash.Of(name));
    }

    /// <summary>"Nothing at stake": a signature costs no work, so the same stake can back every branch at once.</summary>
    private ValidatorState BackBranchOf(ValidatorState state, Address peer, Status status, Turn<StakeMessage> turn)
    {
        if (status.Locator.IsEmpty || state.Tree.Nodes.Find(status.Locator[0]) is not { } head)
        {
            return state;
        }

        var pool = status.Pool.Where(transaction => transaction.Validator != Self);
        if (VoteOn(head.Value.Registry)?.SignedBy(signer) is { } vote)
        {
            turn.Tell(peer, new NewTransactions([vote]));
            pool = pool.Append(vote);
        }

        if (Proposal(state, head, pool, turn) is not { } block)
        {
            return state;
        }

        turn.Tell(peer, new NewBlocks([block]));
        return Store(state, block);
    }
}
