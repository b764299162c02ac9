using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>A turn of a running cluster, taken again.</summary>
/// <param name="At">When it ran, in microseconds since the Unix epoch.</param>
/// <param name="Entry">What its node wrote.</param>
/// <param name="Happening">What came of it.</param>
/// <param name="Bytes">About how much memory it keeps alive: its input, and what it allocated.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FollowedTurn(long At, FeedEntry.Turn Entry, Happening Happening, long Bytes);

/// <summary>The feed and the roles do not fit together, so nothing after it can be judged.</summary>
internal sealed class FeedMismatch(string sentence) : Exception(sentence);

/// <summary>Takes the turns of one role again as they come, and holds each back for as long as its node did.</summary>
internal sealed class FollowedRole(Placement placement)
{
    private readonly Queue<FollowedTurn> _waiting = [];
    private object? _state;
    private object? _durableDisk;
    private long _number;
    private long _durableThrough;

    public Address Address => placement.Address;

    public bool HasBooted => _durableDisk is not null;

    /// <summary>The highest envelope number that is known to have left it.</summary>
    public long LastSent { get; private set; }

    public bool IsEmpty(object disk) => placement.Role.EmptyDisk.Equals(disk);

    public Input InputOf(FeedEntry.Turn turn) =>
        turn.Timer is { } timer ? new Input.Expire(timer)
        : turn.Sender is { } sender ? new Input.Deliver(sender, placement.Role.ReadMessage(turn.Payload))
        : new Input.Boot(placement.Role.ReadDisk(turn.Payload));

    /// <summary>Begins a new life.</summary>
    /// <returns>The turns that reached the disk just before the crash, which only this disk reveals.</returns>
    public IReadOnlyList<FollowedTurn> Recover(object disk)
    {
        var waiting = _waiting.ToList();
        var kept = 0;
        if (_durableDisk is not null && !_durableDisk.Equals(disk))
        {
            kept = waiting.FindIndex(turn => placement.Role.DiskOf(turn.Happening.After).Equals(disk)) + 1;
            if (kept == 0)
            {
                throw new FeedMismatch($"{Address} booted from a disk that none of its known turns wrote.");
            }
        }

        _waiting.Clear();
        (_state, _durableDisk, _number, _durableThrough) = (null, disk, 0, 0);
        return waiting[..kept];
    }

    public FollowedTurn Run(long at, FeedEntry.Turn entry, Input input)
    {
        if (entry.Number != ++_number)
        {
            throw new FeedMismatch($"Turn {_number} of {Address} is missing.");
        }

        var allocated = GC.GetAllocatedBytesForCurrentThread();
        var dice = new ReplayedDice(entry.Chosen);
        var step = placement.Role.Take(_state, input, new TurnContext(Address, dice, () => new ClockInterval(entry.Clock[0], entry.Clock[1])));
        if (!dice.AllTaken || step.Effects.Count != entry.Effects)
        {
            throw new FeedMismatch($"Turn {_number} of {Address} goes differently on replay: the role is not deterministic.");
        }

        var bytes = GC.GetAllocatedBytesForCurrentThread() - allocated + (3L * entry.Payload.Length); // as bytes, and as UTF-16
        var turn = new FollowedTurn(at, entry, new Happening(Address, input, _state, step.State, step.Effects), bytes);
        _state = step.State;
        _waiting.Enqueue(turn);
        NoteSent(turn, early: true);
        return turn;
    }

    public void Durable(long through) => _durableThrough = through;

    /// <summary>The next turn that others may see; null if it still waits for the disk, or there is none.</summary>
    public FollowedTurn? Release()
    {
        if (!_waiting.TryPeek(out var turn) || (turn.Entry.Writes && turn.Entry.Number > _durableThrough))
        {
            return null;
        }

        _durableDisk = placement.Role.DiskOf(turn.Happening.After);
        NoteSent(turn, early: false);
        return _waiting.Dequeue();
    }

    private void NoteSent(FollowedTurn turn, bool early)
    {
        var number = turn.Entry.FirstSent;
        foreach (var effect in turn.Happening.Effects)
        {
            if (effect is Effect.Send send)
            {
                LastSent = send.Early == early ? Math.Max(LastSent, number) : LastSent;
                number++;
            }
        }
    }
}
