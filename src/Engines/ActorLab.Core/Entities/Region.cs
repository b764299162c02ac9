namespace ActorLab.Core.Entities;

/// <summary>
/// Hosts the entities of one kind on one node, and forwards letters to those that live elsewhere. This file finds out where an entity
/// lives; Region.Residents.cs runs the ones that live here.
/// </summary>
/// <remarks>
/// Creating, finding, moving and recovering an entity are all one request, the <see cref="Claim{TDisk}"/>: a compare-and-set on the
/// epoch. Whether it succeeds or not, its answer names a later epoch than the region knew, so every other answer is a stale one.
/// </remarks>
/// <param name="kind">Which entities.</param>
/// <param name="role">The role that each of them plays. It finds its key in <c>turn.Self</c>.</param>
/// <param name="journalNode">
/// Where the journal is. Null if the host provides the journal and routes the letters: the region then claims every entity that it gets
/// a letter for, and forwards nothing.
/// </param>
public partial class Region<TState, TDisk, TMessage>(EntityKind kind, IRole<TState, TDisk, TMessage> role, NodeId? journalNode)
    : IRole<RegionState<TState, TDisk, TMessage>, RegionDisk, RegionMessage<TDisk>>,
        IHears<RegionState<TState, TDisk, TMessage>, Mail<TMessage>, RegionMessage<TDisk>>,
        IServes<RegionState<TState, TDisk, TMessage>, MoveHere, RegionMessage<TDisk>>
    where TState : class, IOnDisk<TDisk>
    where TDisk : class
    where TMessage : class
{
    /// <summary>So many messages of one entity wait for the journal. Further ones are dropped, as a link may drop them.</summary>
    public const int MaxWaiting = 1024;

    // A timer is named purpose/key; an entity's own is named entity/key/name.
    private const string ClaimTimer = "claim";
    private const string OwnerTimer = "owner";
    private const string SaveTimer = "save";
    private const string EntityTimer = "entity";

    private readonly Address _journal = new(journalNode ?? Address.Outside.Node, kind.JournalRole);

    public RegionDisk EmptyDisk { get; } = new(0);

    private bool IsSharded => journalNode is null;

    public RegionState<TState, TDisk, TMessage> Boot(RegionDisk disk, Turn<RegionMessage<TDisk>> turn) => new(NextLife(disk), default);

    public RegionState<TState, TDisk, TMessage> Hear(
        RegionState<TState, TDisk, TMessage> state, Address sender, Mail<TMessage> message, Turn<RegionMessage<TDisk>> turn)
    {
        var letter = (Letter<TMessage>)message;
        var slot = SlotOf(state, EntityKind.KeyOf(letter.To));
        if (!IsSharded && slot.Resident is { } resident && sender.Node != turn.Self.Node)
        {
            // It waits for the journal like the entity's own messages: an owner that cannot save should be replaced.
            var alive = new Effect.Send(sender, new Alive<TDisk>(slot.Key));
            slot = resident.Queued.Contains(alive) ? slot : slot with { Resident = Queue(resident, alive) };
        }

        return With(state, Route(slot, letter, state.Disk.Life, turn));
    }

    public RegionState<TState, TDisk, TMessage> Serve(
        RegionState<TState, TDisk, TMessage> state, Invoke invoke, MoveHere command, Turn<RegionMessage<TDisk>> turn)
    {
        var slot = SlotOf(state, command.Key);
        if (slot.Moves.Count >= MaxWaiting)
        {
            turn.Refuse(invoke.Operation, $"{MaxWaiting} moves of {slot.Key} are already waiting for the journal on {journalNode}.");
            return state;
        }

        // Even if the entity runs here: it may have been taken over without this region's knowledge.
        return With(state, Claim(slot with { Moves = slot.Moves.Add(invoke.Operation) }, state.Disk.Life, turn));
    }

    public RegionState<TState, TDisk, TMessage> Receive(
        RegionState<TState, TDisk, TMessage> state, Address sender, RegionMessage<TDisk> message, Turn<RegionMessage<TDisk>> turn)
    {
        switch (message)
        {
            case Owned<TDisk> owned when SlotOf(state, owned.Key) is var slot && owned.Owner.Epoch > slot.Owner.Epoch:
                return With(state, Learn(slot, owned, state.Disk.Life, turn));

            case Saved<TDisk>(var key, var epoch, var version)
                when SlotOf(state, key) is { Resident.Saving: { } save } slot && (save.Epoch, save.Version) == (epoch, version):
                return With(state, Release(slot, turn));

            case Alive<TDisk>(var key) when SlotOf(state, key) is { AwaitsOwner: true } slot:
                turn.Cancel(TimerOf(OwnerTimer, key));
                return With(state, slot with { AwaitsOwner = false });

            case Evicted<TDisk>(var key) when SlotOf(state, key) is var slot:
                turn.Cancel(TimerOf(ClaimTimer, key));
                Stop(slot, turn);
                return With(state, new(key, slot.Owner));

            default: // A late or repeated answer.
                return state;
        }
    }

    public RegionState<TState, TDisk, TMessage> Expire(RegionState<TState, TDisk, TMessage> state, Timer timer, Turn<RegionMessage<TDisk>> turn)
    {
        var parts = timer.Name.Split('/', 3);
        var slot = state.Slots[parts[1]];
        return With(state, parts[0] switch
        {
            ClaimTimer => ClaimAgain(slot, state.Disk.Life, turn),
            OwnerTimer => Claim(slot with { AwaitsOwner = false }, state.Disk.Life, turn),
            SaveTimer => SaveAgain(slot, turn),
            _ => Wake(slot, timer with { Name = parts[2] }, turn),
        });
    }

    /// <summary>Without a new number, a grant to an earlier life could arrive again and start the entity from an old disk.</summary>
    protected virtual RegionDisk NextLife(RegionDisk disk) => new(disk.Life + 1);

    protected virtual Slot<TState, TDisk, TMessage> ClaimAgain(Slot<TState, TDisk, TMessage> slot, long life, Turn<RegionMessage<TDisk>> turn) =>
        Claim(slot with { IsClaiming = false }, life, turn);

    private Slot<TState, TDisk, TMessage> Route(Slot<TState, TDisk, TMessage> slot, Letter<TMessage> letter, long life, Turn<RegionMessage<TDisk>> turn)
    {
        if (slot.Resident is not null)
        {
            return Deliver(slot, letter, turn);
        }

        var knowsOwner = !IsSharded && slot.Owner.Epoch > letter.Epoch && slot.Owner.Node != turn.Self.Node;
        if (!knowsOwner)
        {
            return Claim(slot.Waiting.Count < MaxWaiting ? slot with { Waiting = slot.Waiting.Add(letter) } : slot, life, turn);
        }

        turn.Tell(turn.Self with { Node = slot.Owner.Node }, letter with { Epoch = slot.Owner.Epoch });
        if (!slot.AwaitsOwner)
        {
            turn.Start(TimerOf(OwnerTimer, slot.Key));
        }

        return slot with { AwaitsOwner = true };
    }

    private Slot<TState, TDisk, TMessage> Claim(Slot<TState, TDisk, TMessage> slot, long life, Turn<RegionMessage<TDisk>> turn)
    {
        if (!slot.IsClaiming)
        {
            turn.Tell(_journal, new Claim<TDisk>(slot.Key, slot.Owner.Epoch, life));
            turn.Start(TimerOf(ClaimTimer, slot.Key));
        }

        return slot with { IsClaiming = true };
    }

    /// <summary>A new epoch has begun. All that belonged to the old one ends, and a resident ends as if it had crashed.</summary>
    private Slot<TState, TDisk, TMessage> Learn(Slot<TState, TDisk, TMessage> old, Owned<TDisk> owned, long life, Turn<RegionMessage<TDisk>> turn)
    {
        turn.Cancel(TimerOf(ClaimTimer, old.Key));
        turn.Cancel(TimerOf(OwnerTimer, old.Key));
        Stop(old, turn);

        var slot = new Slot<TState, TDisk, TMessage>(old.Key, owned.Owner) { IsFenced = IsSharded && old.Resident is not null };
        if ((owned.Owner.Node, owned.Owner.Life) == (turn.Self.Node, life) && (old.IsClaiming || !IsSharded))
        {
            slot = Start(slot, owned, turn);
            foreach (var operation in old.Moves.Where(operation => operation > 0))
            {
                turn.Answer(operation, owned.Owner);
            }
        }
        else if (!old.Moves.IsEmpty)
        {
            slot = Claim(slot with { Moves = old.Moves }, life, turn);
        }

        return old.Waiting.Aggregate(slot, (next, letter) => Route(next, letter, life, turn));
    }

    private Timer TimerOf(string purpose, string key) => Timer.Fixed($"{purpose}/{key}", purpose == OwnerTimer ? kind.TakeOverAfter : kind.RetryAfter);

    private static Slot<TState, TDisk, TMessage> SlotOf(RegionState<TState, TDisk, TMessage> state, string key) =>
        state.Slots.Find(key) ?? new(key, Owner.Nobody);

    private static RegionState<TState, TDisk, TMessage> With(RegionState<TState, TDisk, TMessage> state, Slot<TState, TDisk, TMessage> slot) =>
        state with { Slots = state.Slots.Set(slot.Key, slot) };
}
