namespace ActorLab.Core.Entities;

// A region does for its entities what a host does for roles: it takes their turns, and keeps "disk before network".
public partial class Region<TState, TDisk, TMessage>
{
    /// <summary>
    /// Whether the entity's messages wait for the journal. They do even if the disk is unchanged: an owner that has been replaced
    /// without noticing would otherwise answer from its stale memory.
    /// </summary>
    protected virtual bool WaitsForJournal(bool diskChanged) => true;

    private Slot<TState, TDisk, TMessage> SaveAgain(Slot<TState, TDisk, TMessage> slot, Turn<RegionMessage<TDisk>> turn)
    {
        Send(slot.Resident!.Saving!, turn);
        return slot;
    }

    private Slot<TState, TDisk, TMessage> Start(Slot<TState, TDisk, TMessage> slot, Owned<TDisk> grant, Turn<RegionMessage<TDisk>> turn)
    {
        turn.Note($"starts {kind.At(slot.Key)} in epoch {grant.Owner.Epoch}");
        var (disk, inner) = (grant.Disk ?? role.EmptyDisk, turn.Within<TMessage>(kind.At(slot.Key)));
        return Finish(slot, new(role.Boot(disk, inner), grant.Version), disk, inner, turn);
    }

    private void Stop(Slot<TState, TDisk, TMessage> slot, Turn<RegionMessage<TDisk>> turn)
    {
        if (slot.Resident is { } resident)
        {
            turn.Note($"stops {kind.At(slot.Key)} of epoch {slot.Owner.Epoch}");
            turn.Cancel(TimerOf(SaveTimer, slot.Key));
            foreach (var name in resident.Timers)
            {
                turn.Pass(new Effect.CancelTimer(TimerName(slot.Key, name)));
            }
        }
    }

    private Slot<TState, TDisk, TMessage> Deliver(Slot<TState, TDisk, TMessage> slot, Letter<TMessage> letter, Turn<RegionMessage<TDisk>> turn)
    {
        var (resident, inner) = (slot.Resident!, turn.Within<TMessage>(letter.To));
        var after = role.Receive(resident.State, letter.From, letter.Message, inner);
        return Finish(slot, resident with { State = after }, resident.State.Disk, inner, turn);
    }

    private Slot<TState, TDisk, TMessage> Wake(Slot<TState, TDisk, TMessage> slot, Timer timer, Turn<RegionMessage<TDisk>> turn)
    {
        var (resident, inner) = (slot.Resident!, turn.Within<TMessage>(kind.At(slot.Key)));
        var after = role.Expire(resident.State, timer, inner);
        return Finish(slot, resident with { State = after, Timers = resident.Timers.Remove(timer.Name) }, resident.State.Disk, inner, turn);
    }

    /// <summary>Does what the entity asked for in its turn.</summary>
    private Slot<TState, TDisk, TMessage> Finish(
        Slot<TState, TDisk, TMessage> slot, Resident<TState, TDisk> resident, TDisk diskBefore, Turn<TMessage> inner, Turn<RegionMessage<TDisk>> turn)
    {
        var diskChanged = !ReferenceEquals(diskBefore, resident.State.Disk);
        foreach (var effect in inner.End())
        {
            switch (effect)
            {
                case Effect.Send { To: var to, Message: TMessage message }:
                    var send = new Effect.Send(IsSharded ? to : EntityKind.FirstHop(turn.Self.Node, to), new Letter<TMessage>(inner.Self, to, message, 0));
                    if (WaitsForJournal(diskChanged))
                    {
                        resident = Queue(resident, send);
                    }
                    else
                    {
                        turn.Pass(send);
                    }

                    break;
                case Effect.StartTimer(var timer):
                    turn.Start(timer with { Name = TimerName(slot.Key, timer.Name) });
                    resident = resident with { Timers = resident.Timers.Add(timer.Name) };
                    break;
                case Effect.CancelTimer(var name):
                    turn.Pass(new Effect.CancelTimer(TimerName(slot.Key, name)));
                    resident = resident with { Timers = resident.Timers.Remove(name) };
                    break;
                case Effect.Note(var text):
                    turn.Note($"{inner.Self} {text}");
                    break;
                default:
                    throw new NotSupportedException(
                        $"{RoleCode.NameOf(role.GetType())} runs as an entity, which can send {typeof(TMessage).Name}, use timers and make notes, but not {effect}.");
            }
        }

        return SaveIfDue(slot, resident with { IsDirty = resident.IsDirty || diskChanged }, turn);
    }

    /// <summary>The journal has confirmed the save, and with it that this region was still the owner after those turns.</summary>
    private Slot<TState, TDisk, TMessage> Release(Slot<TState, TDisk, TMessage> slot, Turn<RegionMessage<TDisk>> turn)
    {
        turn.Cancel(TimerOf(SaveTimer, slot.Key));
        foreach (var send in slot.Resident!.Held)
        {
            turn.Pass(send);
        }

        return SaveIfDue(slot, slot.Resident with { Saving = null, Held = [] }, turn);
    }

    /// <summary>One save serves all turns that were taken while the previous one was under way.</summary>
    private Slot<TState, TDisk, TMessage> SaveIfDue(Slot<TState, TDisk, TMessage> slot, Resident<TState, TDisk> resident, Turn<RegionMessage<TDisk>> turn)
    {
        if (resident.Saving is null && (resident.IsDirty || !resident.Queued.IsEmpty))
        {
            var save = new Save<TDisk>(slot.Key, slot.Owner.Epoch, resident.Version + 1, resident.IsDirty ? resident.State.Disk : null);
            Send(save, turn);
            resident = resident with { Version = save.Version, Saving = save, Held = resident.Queued, Queued = [], IsDirty = false };
        }

        return slot with { Resident = resident };
    }

    private void Send(Save<TDisk> save, Turn<RegionMessage<TDisk>> turn)
    {
        turn.Tell(_journal, save);
        turn.Start(TimerOf(SaveTimer, save.Key));
    }

    private static Resident<TState, TDisk> Queue(Resident<TState, TDisk> resident, Effect.Send send) =>
        resident.Queued.Count < MaxWaiting ? resident with { Queued = resident.Queued.Add(send) } : resident;

    private static string TimerName(string key, string name) => $"{EntityTimer}/{key}/{name}";
}
