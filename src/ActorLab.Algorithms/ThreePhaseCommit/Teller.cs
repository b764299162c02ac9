using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>The ledgers collected so far, by the user's operation.</summary>
public sealed record TellerState(NoDisk Disk, Map<long, Map<NodeId, Ledger>> Heard) : IOnDisk<NoDisk>;

/// <summary>Collects the accounts of all sites for a user. It takes no part in the protocol.</summary>
public sealed class Teller(Set<NodeId> sites) : IRole<TellerState, NoDisk, LedgerMessage>, IServes<TellerState, CommitCommand, LedgerMessage>
{
    public const string RoleName = "teller";

    public NoDisk EmptyDisk { get; } = new();

    public TellerState Boot(NoDisk disk, Turn<LedgerMessage> turn) => new(disk, default);

    public TellerState Serve(TellerState state, Invoke invoke, CommitCommand command, Turn<LedgerMessage> turn)
    {
        if (command is not CommitCommand.Accounts)
        {
            turn.Refuse(invoke.Operation, "The teller only shows the accounts: ask a site for a transfer.");
            return state;
        }

        turn.Tell(sites.Select(Site.At), new LedgerMessage.LedgerRequest(invoke.Operation));
        turn.Start(TimeoutOf(invoke.Operation));
        return state with { Heard = state.Heard.Set(invoke.Operation, default) };
    }

    public TellerState Receive(TellerState state, Address sender, LedgerMessage message, Turn<LedgerMessage> turn)
    {
        if (message is not LedgerMessage.LedgerIs(var operation, var ledger) || !state.Heard.TryGetValue(operation, out var heard))
        {
            return state; // The user has been answered already.
        }

        state = state with { Heard = state.Heard.Set(operation, heard.Set(sender.Node, ledger)) };
        return state.Heard[operation].Count == sites.Count ? Answer(state, operation, turn) : state;
    }

    public TellerState Expire(TellerState state, Timer timer, Turn<LedgerMessage> turn) =>
        Answer(state, state.Heard.Keys.Single(operation => TimeoutOf(operation).Name == timer.Name), turn);

    private static Timer TimeoutOf(long operation) => Timer.Fixed($"ledgers-{operation}", TimeSpan.FromSeconds(2));

    private TellerState Answer(TellerState state, long operation, Turn<LedgerMessage> turn)
    {
        turn.Cancel(TimeoutOf(operation));
        turn.Answer(operation, new CommitReply.Ledgers(state.Heard[operation], sites.Except(state.Heard[operation].Keys)));
        return state with { Heard = state.Heard.Remove(operation) };
    }
}
