using ActorLab.Core;
using static ActorLab.Algorithms.AtomicCommit.LedgerMessage;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>A user's question that waits for the ledgers of participants.</summary>
public sealed record Question(CommitCommand Command, Map<NodeId, Ledger> Heard);

/// <inheritdoc />
/// <param name="Disk">The part that survives a crash.</param>
/// <param name="Number">Of its latest transaction since it started.</param>
/// <param name="Open">The transactions without a decision. A crash aborts them.</param>
/// <param name="Questions">By the number of the operation.</param>
public sealed record BankState(CoordinatorDisk Disk, int Number, Map<TransactionId, Voting> Open, Map<long, Question> Questions)
    : CoordinatorState(Disk, Number, Open);

/// <summary>The coordinator of a bank: users ask it for transfers, and what is on all accounts.</summary>
/// <param name="participants">The nodes that have accounts.</param>
/// <param name="options">The same on all nodes.</param>
public class Coordinator(Set<NodeId> participants, CommitOptions options)
    : Coordinator<Map<string, long>>(options), IServes<CoordinatorState, CommitCommand, CommitMessage>,
        IHears<CoordinatorState, LedgerMessage, CommitMessage>
{
    public const string RoleName = CommitPlaces.CoordinatorRole;

    public byte OperationTag => 20;

    public CoordinatorState Serve(CoordinatorState state, Invoke invoke, CommitCommand command, Turn<CommitMessage> turn)
    {
        if (RefusalOf(command) is { } refusal)
        {
            turn.Refuse(invoke.Operation, refusal);
            return state;
        }

        return command is CommitCommand.Transfer transfer
            ? Begin(state, invoke.Operation, transfer.Changes(), turn)
            : Ask((BankState)state, invoke.Operation, command, turn);
    }

    protected override CoordinatorState Start(CoordinatorDisk disk) => new BankState(disk, 0, default, default);

    protected override object ReplyTo(TransactionId committed) => new CommitReply.Committed(committed);

    protected override string Refusal(string why) => $"The transfer was aborted and no money moved: {why}.";

    private string? RefusalOf(CommitCommand command) =>
        command.Refusal() ?? command.Stray(participants);

    private Timer LedgersFor(long operation) => Timer.Fixed($"ledgers {operation}", Options.Ledgers);

    private BankState Ask(BankState state, long operation, CommitCommand command, Turn<CommitMessage> turn)
    {
        turn.Tell(participants.Select(CommitPlaces.ParticipantOn), new LedgerRequest(operation));
        turn.Start(LedgersFor(operation));
        return state with { Questions = state.Questions.Set(operation, new Question(command, default)) };
    }

    public CoordinatorState Hear(CoordinatorState state, Address sender, LedgerMessage message, Turn<CommitMessage> turn)
    {
        var bank = (BankState)state;
        if (message is not LedgerIs told || !bank.Questions.TryGetValue(told.Operation, out var question) || !participants.Contains(sender.Node))
        {
            return state; // It is answered without, or it was not asked.
        }

        var heard = question with { Heard = question.Heard.Set(sender.Node, told.Ledger) };
        var after = bank with { Questions = bank.Questions.Set(told.Operation, heard) };
        return heard.Heard.Count < participants.Count ? after : Answer(after, told.Operation, turn);
    }

    public override CoordinatorState Expire(CoordinatorState state, Timer timer, Turn<CommitMessage> turn)
    {
        var bank = (BankState)state;
        foreach (var (operation, _) in bank.Questions)
        {
            if (LedgersFor(operation).Name == timer.Name)
            {
                return Answer(bank, operation, turn);
            }
        }

        return base.Expire(state, timer, turn);
    }

    private BankState Answer(BankState state, long operation, Turn<CommitMessage> turn)
    {
        var (command, heard) = state.Questions[operation];
        var silent = participants.Except(heard.Keys);
        CommitReply reply = command is CommitCommand.Accounts
            ? new CommitReply.Ledgers(heard, silent)
            : new CommitReply.Open(
                state.Open.ToMap(one => one.Key, one => one.Value.Participants.Except(one.Value.Yes)),
                state.Disk.Committed,
                heard.Where(one => !one.Value.InDoubt.IsEmpty).ToMap(one => one.Key, one => one.Value.InDoubt),
                silent);
        turn.Cancel(LedgersFor(operation));
        turn.Answer(operation, reply);
        return state with { Questions = state.Questions.Remove(operation) };
    }
}
