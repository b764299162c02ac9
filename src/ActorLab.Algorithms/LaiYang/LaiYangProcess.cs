using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;
using static ActorLab.Algorithms.LaiYang.ColouredMessage;

namespace ActorLab.Algorithms.LaiYang;

/// <summary>
/// Snapshots over channels that do not keep order. A process is white until it records its state and red after, and every
/// message has the colour of its sender: a red message that comes to a white process makes it record its state first. What is
/// in a channel are the white messages that come to a red process; how many white ones there are, the marker tells, which
/// may itself come at any time. Of several snapshots each has its own colour.
/// </summary>
public class LaiYangProcess(AccountOptions options)
    : IRole<LaiYangState, LaiYangDisk, BankMessage>, IHears<LaiYangState, ColouredMessage, BankMessage>,
        IServes<LaiYangState, BankCommand, BankMessage>
{
    /// <summary>How many snapshots of one initiator a process can have missed. A colour further ahead is ignored.</summary>
    public const int MostAhead = 1_000;

    private readonly Account _account = new(options);

    public LaiYangDisk EmptyDisk => new(_account.EmptyDisk, Ledger.Empty, default);

    public LaiYangState Boot(LaiYangDisk disk, Turn<BankMessage> turn) => new(disk, _account.Boot(disk.Account, turn).Asked);

    public LaiYangState Serve(LaiYangState state, Invoke invoke, BankCommand command, Turn<BankMessage> turn)
    {
        if (command is not BankCommand.Take)
        {
            return Compute(state, turn, within => _account.Serve(state.ToAccount(), invoke, command, within));
        }

        var (opened, snapshot) = _account.Collector.Open(state.ToAccount(), invoke, turn);
        return Record(state.With(opened), snapshot, turn);
    }

    /// <summary>Only recorded parts travel without a colour.</summary>
    public LaiYangState Receive(LaiYangState state, Address sender, BankMessage message, Turn<BankMessage> turn) =>
        message is BankMessage.Recorded ? state.With(_account.Receive(state.ToAccount(), sender, message, turn)) : state;

    public LaiYangState Hear(LaiYangState state, Address sender, ColouredMessage message, Turn<BankMessage> turn) => message switch
    {
        _ when !options.Incoming.Contains(sender.Node) => state,
        Transfer transfer when transfer.Colour.All(colour => MayExist(state, new SnapshotId(colour.Key, colour.Value))) =>
            Arrive(state, sender.Node, transfer, turn),
        Marker marker when MayExist(state, marker.Snapshot) => Arrive(state, sender.Node, marker, turn),
        _ => state, // No account can have started that snapshot.
    };

    public LaiYangState Expire(LaiYangState state, Timer timer, Turn<BankMessage> turn) =>
        Compute(state, turn, within => _account.Expire(state.ToAccount(), timer, within));

    protected virtual Map<NodeId, int> ColourOf(Ledger ledger) => ledger.Colour;

    /// <summary>The state of a channel is known once all the white transfers that its marker announced have arrived.</summary>
    protected virtual bool IsSettled(long sent, long arrived) => arrived == sent;

    /// <summary>A step of the underlying computation, whose transfers are coloured and counted as they leave.</summary>
    private LaiYangState Compute(LaiYangState state, Turn<BankMessage> turn, Func<Turn<BankMessage>, AccountState> step)
    {
        var (account, effects) = turn.Nest(step);
        foreach (var effect in effects)
        {
            if (effect is Effect.Send { To: var to, Message: BankMessage.Transfer(var amount) })
            {
                var ledger = state.Disk.Ledger;
                turn.Tell(to, new Transfer(amount, ColourOf(ledger)));
                state = state.With(ledger with { Sent = Increment(ledger.Sent, to.Node) });
            }
            else
            {
                turn.Pass(effect);
            }
        }

        return state.With(account);
    }

    private LaiYangState Arrive(LaiYangState state, NodeId channel, Transfer transfer, Turn<BankMessage> turn)
    {
        foreach (var (initiator, count) in transfer.Colour)
        {
            state = Redden(state, new SnapshotId(initiator, count), turn);
        }

        state = state.With(state.Disk.Ledger with { Received = Increment(state.Disk.Ledger.Received, channel) });
        foreach (var (snapshot, part) in state.Disk.Account.Parts)
        {
            if (part.Open.Contains(channel) && transfer.Colour.FindOr(snapshot.Initiator, 0) < snapshot.Number)
            {
                state = Settle(state, snapshot, channel, part.Record(channel, transfer.Amount), state.Disk.Tallies[snapshot], turn);
            }
        }

        return state.With(state.ToAccount().Credit(transfer.Amount));
    }

    private LaiYangState Arrive(LaiYangState state, NodeId channel, Marker marker, Turn<BankMessage> turn)
    {
        state = Redden(state, marker.Snapshot, turn);
        if (!state.Disk.Tallies.TryGetValue(marker.Snapshot, out var tally) || tally.Sent.ContainsKey(channel))
        {
            return state; // A channel carries one marker of a snapshot: this is a second copy of it.
        }

        var part = state.Disk.Account.Parts[marker.Snapshot];
        return Settle(state, marker.Snapshot, channel, part, tally with { Sent = tally.Sent.Set(channel, marker.Sent) }, turn);
    }

    /// <summary>Records what the sender had recorded: this snapshot and its initiator's earlier ones.</summary>
    private LaiYangState Redden(LaiYangState state, SnapshotId snapshot, Turn<BankMessage> turn)
    {
        for (var number = state.Disk.Ledger.Colour.FindOr(snapshot.Initiator, 0) + 1; number <= snapshot.Number; number++)
        {
            state = Record(state, snapshot with { Number = number }, turn);
        }

        return state;
    }

    private LaiYangState Record(LaiYangState state, SnapshotId snapshot, Turn<BankMessage> turn)
    {
        turn.Note(Account.NoteOf(snapshot));
        var ledger = state.Disk.Ledger;
        foreach (var to in options.Outgoing)
        {
            turn.Tell(Account.At(to), new Marker(snapshot, ledger.Sent.FindOr(to, 0)));
        }

        var red = state.With(ledger with { Colour = ledger.Colour.Set(snapshot.Initiator, snapshot.Number) });
        return Update(red, snapshot, LocalSnapshot.Begin(state.Disk.Account.Balance, options.Incoming), new Tally(ledger.Received, default), turn);
    }

    private LaiYangState Settle(LaiYangState state, SnapshotId snapshot, NodeId channel, LocalSnapshot part, Tally tally, Turn<BankMessage> turn) =>
        tally.Sent.TryGetValue(channel, out var sent) && IsSettled(sent, tally.Before.FindOr(channel, 0) + part.Channels.FindOr(channel, []).Count)
            ? Update(state, snapshot, part.Close(channel), tally.Close(channel), turn)
            : Update(state, snapshot, part, tally, turn);

    /// <summary>A tally is kept for as long as its part.</summary>
    private LaiYangState Update(LaiYangState state, SnapshotId snapshot, LocalSnapshot part, Tally tally, Turn<BankMessage> turn)
    {
        var (account, asked) = _account.Collector.Update(state.ToAccount(), snapshot, part, turn);
        var tallies = account.Parts.ContainsKey(snapshot) ? state.Disk.Tallies.Set(snapshot, tally) : state.Disk.Tallies.Remove(snapshot);
        return new LaiYangState(state.Disk with { Account = account, Tallies = tallies }, asked);
    }

    /// <summary>Bounds the work that one message can cause, since a snapshot is recorded together with all before it.</summary>
    private bool MayExist(LaiYangState state, SnapshotId snapshot) =>
        (long)snapshot.Number - state.Disk.Ledger.Colour.FindOr(snapshot.Initiator, 0) is var ahead
        && (ahead <= 0 || (ahead <= MostAhead && IsAccount(snapshot.Initiator)));

    private bool IsAccount(NodeId node) =>
        options.Incoming.Contains(node) || options.Outgoing.Contains(node) || options.Members.Contains(node);

    private static Map<NodeId, long> Increment(Map<NodeId, long> counts, NodeId node) => counts.Set(node, counts.FindOr(node, 0) + 1);
}
