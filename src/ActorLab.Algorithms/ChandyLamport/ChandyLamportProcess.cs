using ActorLab.Core;
using static ActorLab.Algorithms.ChandyLamport.BankMessage;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>
/// The two rules of section 3.2. Channels lose nothing and keep order, so that a marker divides what its sender sent before
/// it recorded its state from what it sent after.
/// </summary>
public class ChandyLamportProcess(AccountOptions options) : Account(options)
{
    public override AccountState Receive(AccountState state, Address sender, BankMessage message, Turn<BankMessage> turn) => message switch
    {
        Marker marker when Options.Incoming.Contains(sender.Node) => Arrive(state, sender.Node, marker, turn),
        Transfer transfer when Options.Incoming.Contains(sender.Node) => Arrive(state, sender.Node, transfer),
        _ => base.Receive(state, sender, message, turn),
    };

    public override AccountState Serve(AccountState state, Invoke invoke, BankCommand command, Turn<BankMessage> turn) =>
        command is BankCommand.Take ? Initiate(state, invoke, turn) : base.Serve(state, invoke, command, turn);

    /// <summary>A process starts a snapshot by recording its state without having received a marker (section 3.3).</summary>
    public AccountState Initiate(AccountState state, Invoke? request, Turn<BankMessage> turn)
    {
        var (opened, snapshot) = Collector.Open(state, request, turn);
        return Record(opened, snapshot, null, turn);
    }

    /// <summary>A message is part of the state of its channel where that is still being recorded.</summary>
    private AccountState Arrive(AccountState state, NodeId channel, Transfer transfer)
    {
        foreach (var (snapshot, part) in state.Disk.Parts)
        {
            if (part.Open.Contains(channel))
            {
                state = state.WithPart(snapshot, InChannel(part, channel, transfer.Amount));
            }
        }

        return state.Credit(transfer.Amount);
    }

    /// <summary>Marker-Receiving Rule.</summary>
    private AccountState Arrive(AccountState state, NodeId channel, Marker marker, Turn<BankMessage> turn)
    {
        if (!state.Disk.Parts.TryGetValue(marker.Snapshot, out var part))
        {
            return Record(state, marker.Snapshot, channel, turn); // and the state of the channel is the empty sequence
        }

        Invariant.Require(part.Open.Contains(channel), "a channel carries one marker of a snapshot");
        return Collector.Update(state, marker.Snapshot, part.Close(channel), turn);
    }

    /// <summary>Marker-Sending Rule: one marker along each outgoing channel, before any further message on it.</summary>
    protected virtual AccountState Record(
        AccountState state, SnapshotId snapshot, NodeId? markerCameOn, Turn<BankMessage> turn)
    {
        turn.Note(NoteOf(snapshot));
        SendMarkers(snapshot, turn);
        var open = markerCameOn is { } channel ? Options.Incoming.Remove(channel) : Options.Incoming;
        return Collector.Update(state, snapshot, LocalSnapshot.Begin(state.Disk.Balance, open), turn);
    }

    protected virtual LocalSnapshot InChannel(LocalSnapshot part, NodeId channel, long amount) =>
        part.Record(channel, amount);

    protected virtual void SendMarkers(SnapshotId snapshot, Turn<BankMessage> turn) =>
        turn.Tell(Options.Outgoing.Select(At), new Marker(snapshot));
}
