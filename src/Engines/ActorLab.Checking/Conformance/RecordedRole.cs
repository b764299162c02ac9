using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Gives the recorded lines of one role to a <see cref="RoleReplay{T}"/>, and keeps what came of them. It needs nothing of other roles.
/// </summary>
internal sealed class RecordedRole(Placement placement, bool comparesStates)
{
    private readonly RoleReplay<ReplayedTurn> _replay = new(placement);
    private readonly List<ReplayedItem> _items = [];
    private readonly CanonicalMemory _fingerprints = new();
    private bool _alive;
    private long _incarnation;
    private int _process;

    /// <summary>What it did, up to the first difference.</summary>
    public IReadOnlyList<ReplayedItem> Items => _items;

    /// <summary>The recording began when the role had run before: what it booted from cannot be compared.</summary>
    public bool BeganLate { get; private set; }

    /// <summary>
    /// It may have run before. A scenario that starts on running nodes also boots late, with an empty disk: the two look the same,
    /// so messages from an earlier life are accepted.
    /// </summary>
    public bool MayBeLate { get; private set; }

    /// <summary>Nothing more is compared, for something did not agree.</summary>
    public bool HasEnded { get; private set; }

    public void Take(int lineNumber, RecordedLine line)
    {
        switch (line)
        {
            case RecordedLine.Turn turn:
                var replayed = Take(turn, new TurnName(placement.Address, turn.Incarnation, turn.Number, lineNumber));
                _items.Add(replayed);
                HasEnded = replayed.Difference is not null;
                if (!HasEnded)
                {
                    _replay.Hold(replayed, replayed.DiskChanged);
                }

                break;
            case RecordedLine.Durable durable when durable.Incarnation == _incarnation:
                _replay.Durable(durable.Through);
                break;
            case RecordedLine.Crash crash when _alive:
                Die(new ReplayedCrash(Ending(lineNumber), crash.At, crash.Reason));
                break;
            case RecordedLine.Stop stop when _alive:
                Die(new ReplayedCrash(Ending(lineNumber), stop.At, "") { IsStop = true });
                break;
            default: // of an earlier boot, or no matter of a role
                break;
        }

        while (_replay.Release() is { } released)
        {
            released.Counts = true;
        }
    }

    /// <summary>A process of its node begins.</summary>
    public void ProcessBegins() => _process++;

    /// <summary>The process of its node ended, and its memory with it, if it had not stopped before.</summary>
    public void ProcessEnds(int lineNumber, long at, string reason)
    {
        if (_alive && !HasEnded)
        {
            Die(new ReplayedCrash(Ending(lineNumber), at, reason) { IsOfNode = true });
        }
    }

    /// <summary>The recording stopped here, and the role went on.</summary>
    public void Stops()
    {
        foreach (var turn in _replay.Waiting)
        {
            turn.IsOpen = true;
        }
    }

    private TurnName Ending(int lineNumber) => new(placement.Address, _incarnation, 0, lineNumber);

    private void Die(ReplayedCrash crash)
    {
        _alive = false;
        _items.Add(crash);
    }

    private ReplayedTurn Take(RecordedLine.Turn turn, TurnName name)
    {
        (Input? input, object? before) = (null, null);
        try
        {
            var boot = turn.Input == TurnInput.Boot ? Boot(turn, name) : null;
            if (!_alive || turn.Incarnation != _incarnation)
            {
                throw new TurnMismatch("a turn is recorded for a role that had not booted");
            }

            _replay.Begin(turn.Number);
            (input, before) = (boot ?? InputOf(turn), _replay.State);
            return Run(turn, name, input, before);
        }
        catch (TurnMismatch mismatch)
        {
            return new ReplayedTurn(turn, name)
            {
                Difference = new ConformanceDifference(name, mismatch.Message),
                Input = input,
                Before = before,
            };
        }
    }

    private Input.Boot Boot(RecordedLine.Turn turn, TurnName name)
    {
        var role = placement.Role;
        var (disk, empty) = (Decoded(() => role.ReadStoredDisk(turn.Payload), "disk", role.DiskType), role.EmptyDisk);
        disk = empty.Equals(disk) ? empty : disk; // the same object, as on its node: a role that keeps it writes nothing
        if (_alive)
        {
            Die(new ReplayedCrash(name with { Number = 0 }, _items[^1].At, "it boots again"));
        }

        if (_items.Count == 0 && turn.Incarnation > 1)
        {
            (MayBeLate, BeganLate) = (true, disk != empty);
        }

        _replay.Recover(disk, MayBeLate).ForEach(kept => kept.Counts = true);
        (_alive, _incarnation) = (true, turn.Incarnation);
        return new Input.Boot(disk);
    }

    private Input InputOf(RecordedLine.Turn turn)
    {
        return turn.Input switch
        {
            TurnInput.Deliver =>
                Message(() => new Input.Deliver(Address.Parse(turn.Sender ?? ""), placement.Role.ReadStoredMessage(turn.Payload))),
            TurnInput.Operation => Message(() => new Input.Deliver(Address.Outside, placement.Role.ReadStoredMessage(turn.Payload))),
            TurnInput.Finish => _replay.Finish(Message(() => (IWork)placement.Role.ReadStoredMessage(turn.Payload))),
            _ => _replay.Expire(turn.Timer),
        };

        T Message<T>(Func<T> decode) => Decoded(decode, "message", placement.Role.MessageType);
    }

    /// <summary>A codec may fail in any way on bytes that somebody changed.</summary>
    private static T Decoded<T>(Func<T> decode, string what, Type type)
    {
        try
        {
            return decode();
        }
        catch (Exception error)
        {
            throw new TurnMismatch($"its {what} is not a valid {type.Name}: {error.Message}");
        }
    }

    private ReplayedTurn Run(RecordedLine.Turn turn, TurnName name, Input input, object? before)
    {
        try
        {
            var step = _replay.Run(input, turn.Chosen ?? [], turn.Clock, taken => Compare(turn, input, before, taken));
            return new ReplayedTurn(turn, name)
            {
                Input = input,
                Before = before,
                After = step.State,
                Effects = step.Effects,
                DiskChanged = step.DiskChanged,
                Process = _process,
            };
        }
        catch (Exception error) when (error is not (TurnMismatch or OutOfMemoryException))
        {
            var came = $"{error.GetType().Name}: {error.Message}";
            return came == turn.Error
                ? new ReplayedTurn(turn, name) { Input = input, Before = before, Error = came }
                : throw new TurnMismatch(
                    $"{ReplayWords.WordsOf(input)}: it throws {came}, "
                        + $"where {(turn.Error is null ? "it did not" : $"it threw {turn.Error}")}");
        }
    }

    private string? Compare(RecordedLine.Turn turn, Input input, object? before, Step step)
    {
        var sent = step.Effects.Count(effect => effect is Effect.Send);
        return turn.Error is not null ? $"it does not throw, where it threw {turn.Error}"
            : comparesStates && RecordingFormat.TextOf(_fingerprints.Fingerprint(step.State)) is var came && came != turn.State
                ? ReplayWords.StateDiffers(turn, input, before, step.State, came)
            : sent != (turn.Sent?.Length ?? 0) ? $"it sends {sent} messages instead of the recorded {turn.Sent?.Length ?? 0}"
            : null;
    }
}
