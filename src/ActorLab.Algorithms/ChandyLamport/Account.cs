using ActorLab.Core;
using static ActorLab.Algorithms.ChandyLamport.BankCommand;
using static ActorLab.Algorithms.ChandyLamport.BankMessage;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>How accounts are linked, and what happens to what they record.</summary>
/// <param name="Balance">What the account starts with.</param>
/// <param name="Outgoing">The channels that lead away, by receiver.</param>
/// <param name="Incoming">The channels that lead here, by sender.</param>
/// <param name="Members">
/// All accounts, of which an initiator wants a part each; empty where parts stay where they are.
/// </param>
/// <param name="Rate">Transfers a second that it makes by itself from the start.</param>
public sealed record AccountOptions(
    long Balance, Set<NodeId> Outgoing, Set<NodeId> Incoming, Set<NodeId> Members, int Rate = 0);

/// <summary>The underlying computation (section 2): a bank that sends money round. A snapshot algorithm is superimposed on it.</summary>
public class Account(AccountOptions options) : IRole<AccountState, AccountDisk, BankMessage>, IServes<AccountState, BankCommand, BankMessage>
{
    public const string RoleName = "account";

    public const int MostRate = 1_000;

    private const string LoadTimer = "load";

    private const string Records = "records ";

    public AccountDisk EmptyDisk { get; } = new(options.Balance, options.Rate, 0, 0, default, default);

    public Collector Collector { get; } = new(options.Members);

    protected AccountOptions Options => options;

    public static Address At(NodeId node) => new(node, RoleName);

    /// <summary>How the trace says that a process records its state.</summary>
    public static string NoteOf(SnapshotId snapshot) => $"{Records}{snapshot}";

    /// <summary>Whether a note says so.</summary>
    internal static bool IsRecording(string note) => note.StartsWith(Records, StringComparison.Ordinal);

    public AccountState Boot(AccountDisk disk, Turn<BankMessage> turn)
    {
        StartLoad(disk.Rate, turn);
        return new AccountState(disk, default);
    }

    public virtual AccountState Receive(AccountState state, Address sender, BankMessage message, Turn<BankMessage> turn) => message switch
    {
        Transfer transfer when options.Incoming.Contains(sender.Node) => state.Credit(transfer.Amount),
        Recorded(var snapshot, var part) when snapshot.Initiator == turn.Self.Node && options.Members.Contains(sender.Node) =>
            Collector.Collect(state, snapshot, sender.Node, part, turn),
        _ => state, // It came on no channel that leads here.
    };

    public virtual AccountState Serve(AccountState state, Invoke invoke, BankCommand command, Turn<BankMessage> turn)
    {
        if (Refusal(command, turn.Self.Node, state.Disk.Balance) is { } reason)
        {
            turn.Refuse(invoke.Operation, reason);
            return state;
        }

        turn.Answer(invoke.Operation, command is Show ? new AccountStatement(state.Disk.Balance, [.. Collector.Complete(state.Disk)]) : null);
        return command switch
        {
            Send(var to, var amount) => Pay(state, to, amount, turn),
            Spend(var amount) => state.Credit(-amount),
            Load(var rate) => SetRate(state, rate, turn),
            _ => state,
        };
    }

    public virtual AccountState Expire(AccountState state, Timer timer, Turn<BankMessage> turn)
    {
        StartLoad(state.Disk.Rate, turn);
        if (state.Disk.Balance == 0 || options.Outgoing.IsEmpty)
        {
            return state;
        }

        var to = options.Outgoing[state.Disk.Next];
        var sent = Pay(state, to, (state.Disk.Balance + 2) / 3, turn);
        return sent with { Disk = sent.Disk with { Next = (state.Disk.Next + 1) % options.Outgoing.Count } };
    }

    /// <summary>Sends money, which leaves the balance at once.</summary>
    internal static AccountState Pay(AccountState state, NodeId to, long amount, Turn<BankMessage> turn)
    {
        Invariant.Require(amount > 0 && amount <= state.Disk.Balance, "an account sends what it has");
        turn.Tell(At(to), new Transfer(amount));
        return state.Credit(-amount);
    }

    private string? Refusal(BankCommand command, NodeId self, long balance) => command switch
    {
        Send(var to, _) when !options.Outgoing.Contains(to) => $"{self} has no channel to {to}.",
        Send(_, var amount) when amount < 1 || amount > balance => $"{self} has {balance} and cannot send {amount}.",
        Spend(var amount) when amount < 1 || amount > balance => $"{self} has {balance} and cannot spend {amount}.",
        Load(var rate) when rate is < 0 or > MostRate => $"A load must be 0 to {MostRate} transfers a second, not {rate}.",
        Take => $"{self} runs no snapshot algorithm.",
        _ => null,
    };

    private static AccountState SetRate(AccountState state, int rate, Turn<BankMessage> turn)
    {
        if (rate == 0)
        {
            turn.Cancel(Timer.Fixed(LoadTimer, TimeSpan.Zero));
        }

        if (rate != state.Disk.Rate)
        {
            StartLoad(rate, turn); // Asking for the same rate again must not postpone the next transfer.
        }

        return state with { Disk = state.Disk with { Rate = rate } };
    }

    private static void StartLoad(int rate, Turn<BankMessage> turn)
    {
        if (rate > 0)
        {
            var mean = TimeSpan.FromSeconds(1) / rate;
            turn.Start(Timer.Between(LoadTimer, mean / 2, mean * 1.5));
        }
    }
}
