using ActorLab.Core;
using Timer = ActorLab.Core.Timer;

namespace ActorLab.Checking;

/// <summary>A turn does not go as its node said, so nothing after it can be judged.</summary>
/// <param name="what">A clause about the turn, such as "it sends 2 messages".</param>
internal sealed class TurnMismatch(string what) : Exception(what);

/// <summary>
/// Takes the turns of one role again, and decides which of them count: as on its node, a turn waits until its disk and those of all turns
/// before
/// it are durable. Recordings (<see cref="RecordedRole"/>) and live feeds (<see cref="FollowedRun"/>) are its two sources. Whatever does
/// not fit
/// is a <see cref="TurnMismatch"/>.
/// </summary>
/// <typeparam name="T">What the source keeps of a turn.</typeparam>
internal sealed class RoleReplay<T>(Placement placement)
    where T : class
{
    private readonly Dictionary<string, Timer> _timers = [];
    private readonly HashSet<string> _works = [];
    private readonly Queue<(T Turn, long Number, object? After, bool Writes)> _waiting = [];
    private object? _durableDisk;
    private long _number;
    private long _durableThrough;

    public Address Address => placement.Address;

    public RoleBinding Role => placement.Role;

    /// <summary>Null before a boot, and after a turn that threw.</summary>
    public object? State { get; private set; }

    public bool HasBooted => _durableDisk is not null;

    /// <summary>The turns that do not count yet.</summary>
    public IEnumerable<T> Waiting => _waiting.Select(one => one.Turn);

    /// <summary>
    /// Begins a life. Each turn is reported before it is written, so the disk is that after one of the turns so far, and not before the
    /// last one
    /// known to be durable.
    /// </summary>
    /// <param name="disk">What the role boots from.</param>
    /// <param name="mayHaveRun">Whether it may have had a life that the source does not know. Then any first disk fits.</param>
    /// <returns>The turns that reached the disk just before the crash, which only this disk reveals.</returns>
    public List<T> Recover(object disk, bool mayHaveRun)
    {
        var (known, kept) = (_durableDisk ?? (mayHaveRun ? disk : Role.EmptyDisk), 0);
        if (!known.Equals(disk))
        {
            kept = _waiting.ToList().FindIndex(one => one.After is not null && Role.DiskOf(one.After).Equals(disk)) + 1;
            if (kept == 0)
            {
                throw new TurnMismatch(
                    "it boots from a disk that is not the disk after any turn since the last one that was durable "
                    + $"(was it run without recording in between?): {ReplayWords.Few(Canonical.Differences(known, disk))}");
            }
        }

        List<T> turns = [.. Waiting.Take(kept)];
        _waiting.Clear();
        _timers.Clear();
        _works.Clear();
        (State, _durableDisk, _number, _durableThrough) = (null, disk, 0, 0);
        return turns;
    }

    /// <summary>Begins a turn. The boot is the first of a life.</summary>
    public void Begin(long number)
    {
        if (number != _number + 1)
        {
            throw new TurnMismatch(
                _number == 0 ? "a boot is the first turn of its life" : $"it follows turn {_number}: something between is missing");
        }

        _number = number;
    }

    public Input Expire(string? name) => name is not null && _timers.Remove(name, out var timer)
        ? new Input.Expire(timer)
        : throw new TurnMismatch($"timer {name} expires but is not armed; armed: {Listed(_timers.Keys)}");

    public Input Finish(IWork work) => _works.Remove(work.Name)
        ? new Input.Deliver(Address, work)
        : throw new TurnMismatch($"{work.Name} finishes but is not running; running: {Listed(_works)}");

    /// <summary>Runs the turn. Whatever the role throws comes out as it is.</summary>
    /// <param name="input">What started it.</param>
    /// <param name="chosen">What its dice gave.</param>
    /// <param name="clock">The interval that it read; null or empty if it read none.</param>
    /// <param name="compare">What else differs from what the source knows of the turn; null if nothing does.</param>
    public Step Run(Input input, int[] chosen, long[]? clock, Func<Step, string?> compare)
    {
        var (before, dice) = (State, new ReplayedDice(chosen));
        State = null;
        Step step;
        try
        {
            step = Role.Take(before, input, new TurnContext(Address, dice, () => clock is [var earliest, var latest]
                ? new ClockInterval(earliest, latest)
                : throw new TurnMismatch("it reads its clock, which is not in the recording")));
        }
        catch (TurnMismatch mismatch)
        {
            throw new TurnMismatch($"{ReplayWords.WordsOf(input)}: {mismatch.Message}");
        }

        var difference = !dice.AllTaken ? "it makes fewer random choices than recorded"
            : clock is { Length: > 0 } && step.ClockRead is null ? "it does not read its clock, although the recording does"
            : compare(step);
        if (difference is not null)
        {
            throw new TurnMismatch(
                Determinism.WhyNot(Address, Role, before, input, dice.Shown, step)?.TrimEnd('.')
                    ?? $"{ReplayWords.WordsOf(input)}: {difference}");
        }

        State = step.State;
        Arm(step.Effects);
        return step;
    }

    /// <summary>Ends the turn, and lets it wait.</summary>
    public void Hold(T turn, bool writes) => _waiting.Enqueue((turn, _number, State, writes));

    public void Durable(long through) => _durableThrough = through;

    /// <summary>The next turn that counts; null if it still waits for the disk, or there is none.</summary>
    public T? Release()
    {
        if (!_waiting.TryPeek(out var next) || (next.Writes && next.Number > _durableThrough))
        {
            return null;
        }

        _durableDisk = next.After is null ? _durableDisk : Role.DiskOf(next.After);
        return _waiting.Dequeue().Turn;
    }

    private static string Listed(IEnumerable<string> names) => string.Join(", ", names.Order(StringComparer.Ordinal));

    private void Arm(IEnumerable<Effect> effects)
    {
        foreach (var effect in effects)
        {
            switch (effect)
            {
                case Effect.StartTimer start:
                    _timers[start.Timer.Name] = start.Timer;
                    break;
                case Effect.CancelTimer cancel:
                    _timers.Remove(cancel.Name);
                    break;
                case Effect.StartWork begin:
                    _works.Add(begin.Work.Name);
                    break;
                case Effect.CancelWork end:
                    _works.Remove(end.Name);
                    break;
            }
        }
    }
}
