using ActorLab.Core;
using static ActorLab.Algorithms.ChandyLamport.BankMessage;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>Numbers snapshots and assembles their parts at the initiator (section 3.3).</summary>
/// <param name="members">The accounts that contribute a part; empty if parts stay where they were recorded.</param>
public sealed class Collector(Set<NodeId> members)
{
    /// <summary>How many complete snapshots an initiator keeps.</summary>
    private const int MaxKept = 8;

    /// <summary>Numbers a new snapshot, which the caller then records.</summary>
    /// <param name="state">The initiator's.</param>
    /// <param name="request">The user's request; null if no user waits for the snapshot.</param>
    /// <param name="turn">The initiator's.</param>
    public (AccountState State, SnapshotId Snapshot) Open(AccountState state, Invoke? request, Turn<BankMessage> turn)
    {
        var snapshot = new SnapshotId(turn.Self.Node, state.Disk.Taken + 1);
        state = state with { Disk = state.Disk with { Taken = snapshot.Number } };
        if (request is null)
        {
            return (state, snapshot);
        }

        if (members.IsEmpty)
        {
            turn.Answer(request.Operation, null);
            return (state, snapshot);
        }

        return (state with { Asked = state.Asked.Set(snapshot, request.Operation) }, snapshot);
    }

    /// <summary>Keeps a part until it is complete. Then no more of its markers can arrive, so it goes to the initiator and is forgotten.</summary>
    public AccountState Update(AccountState state, SnapshotId snapshot, LocalSnapshot part, Turn<BankMessage> turn)
    {
        if (members.IsEmpty || !part.IsComplete)
        {
            return state.WithPart(snapshot, part);
        }

        var forgotten = state with { Disk = state.Disk with { Parts = state.Disk.Parts.Remove(snapshot) } };
        if (snapshot.Initiator == turn.Self.Node)
        {
            return Collect(forgotten, snapshot, turn.Self.Node, part, turn);
        }

        turn.Tell(Account.At(snapshot.Initiator), new Recorded(snapshot, part));
        return forgotten;
    }

    /// <summary>A part reaches the initiator.</summary>
    public AccountState Collect(AccountState state, SnapshotId snapshot, NodeId from, LocalSnapshot part, Turn<BankMessage> turn)
    {
        var known = state.Disk.Collected.FindOr(snapshot, new GlobalSnapshot(snapshot, default));
        var global = known with { Parts = known.Parts.Set(from, part) };
        var disk = state.Disk with { Collected = state.Disk.Collected.Set(snapshot, global) };
        if (global.Parts.Count < members.Count)
        {
            return state with { Disk = disk };
        }

        turn.Note($"has {snapshot}: {global.InAccounts} in accounts, {global.InFlight} in flight");
        if (state.Asked.TryGetValue(snapshot, out var operation))
        {
            turn.Answer(operation, global);
        }

        var oldest = Complete(disk).SkipLast(MaxKept).Select(one => one.Id);
        return new AccountState(disk with { Collected = disk.Collected.RemoveAll(oldest) }, state.Asked.Remove(snapshot));
    }

    /// <summary>The snapshots that have all their parts, oldest first.</summary>
    public IEnumerable<GlobalSnapshot> Complete(AccountDisk disk) => disk.Collected.Values.Where(one => one.Parts.Count == members.Count);
}
