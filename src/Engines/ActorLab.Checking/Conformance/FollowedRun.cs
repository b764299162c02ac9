using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Follows a running cluster through the feeds of its nodes, and judges the scenario's invariants after every turn that
/// others could see. Entries must come in an order that keeps causes before effects.
/// </summary>
public sealed class FollowedRun
{
    /// <summary>Observers and histories remember the past, so they may grow with what is written and answered.</summary>
    private const long MaxBytes = 64 << 20;
    private const int BytesOfATurn = 200;
    private const int LooksBeforeForgetting = 4_096;

    private readonly Scenario _scenario;
    private readonly LiveForm _form;
    private readonly RoleReplay<FollowedTurn>[] _roles;
    private readonly Dictionary<Address, long> _lastSent; // the highest envelope number that is known to have left each role
    private readonly RecordedWorld _world;
    private readonly RunJudge _judge;
    private readonly Dictionary<Property, Since> _breaches = [];
    private readonly Dictionary<Property, Since> _doubts = [];
    private long _unmeasured; // at most this many bytes were added since the last measurement

    public FollowedRun(Scenario scenario, LiveForm form)
    {
        (_scenario, _form, _world) = (scenario, form, new RecordedWorld(scenario));
        _roles = [.. scenario.Placements.Select(placement => new RoleReplay<FollowedTurn>(placement))];
        _lastSent = _roles.ToDictionary(role => role.Address, _ => 0L);
        _judge = new RunJudge(scenario with { Properties = [.. scenario.Properties.OfType<Property.Always>()] }, _world);
    }

    /// <summary>A turn ran; it may still be lost in a crash.</summary>
    public event Action<FollowedTurn>? Ran;

    /// <summary>A turn has reached its disk, or needs none.</summary>
    public event Action<FollowedTurn>? Kept;

    /// <summary>A client role reported an invocation, or let a completion be seen.</summary>
    public event Action<long, Address, HistoryEvent>? Reported;

    /// <summary>Why turns are no longer followed; null while they are.</summary>
    public Since? Gap { get; private set; }

    /// <summary>Set if a role began with a disk whose past is unknown.</summary>
    public Since? OldDisks { get; private set; }

    /// <summary>How many turns the invariants were judged after.</summary>
    public long Judged => _judge.Looks;

    /// <summary>Measures what the listeners of <see cref="Reported"/> keep, in bytes.</summary>
    public Func<long> MeasureHistories { get; init; } = () => 0;

    /// <summary>Returns the faults that have struck the run up to a time.</summary>
    public Func<long, FaultsSoFar> FaultsUntil { get; init; } = _ => new();

    /// <inheritdoc cref="RunJudge.EvidenceFor"/>
    public (long Count, string Sentence) EvidenceFor(Property.Always property) => _judge.EvidenceFor(property);

    /// <summary>When the property became false, and why; null if it never was.</summary>
    public Since? BreachOf(Property.Always property) => _breaches.GetValueOrDefault(property);

    /// <summary>Why the property was not checked up to the last entry; null if it was.</summary>
    public Since? DoubtOf(Property.Always property) =>
        _doubts.GetValueOrDefault(property) ?? Gap
        ?? (_roles.FirstOrDefault(role => !role.HasBooted) is { } absent ? new Since(0, $"{absent.Address} has not started yet.") : null)
        ?? (Judged == 0 ? new Since(0, "The roles are starting.") : null);

    /// <summary>Whether an entry receives a message that no entry so far has sent.</summary>
    public bool IsEarly(FeedEntry entry) =>
        Gap is null && entry is FeedEntry.Turn { Sender: { } sender } turn && _lastSent.TryGetValue(sender, out var last)
            && turn.Envelope > last;

    public void Take(long at, FeedEntry entry)
    {
        if (Gap is not null)
        {
            return;
        }

        try
        {
            Follow(at, entry);
        }
        catch (Exception error)
        {
            // Roles and codecs are users' code, and may throw anything.
            Gap = new Since(at, error is TurnMismatch && entry is FeedEntry.Turn turn
                ? $"Turn {turn.Number} of {_roles[turn.Role].Address} does not replay: {error.Message}."
                : $"A turn could not be replayed ({error.Message}).");
        }
    }

    private void Follow(long at, FeedEntry entry)
    {
        switch (entry)
        {
            case FeedEntry.Turn turn when HasOutgrown(turn):
                Gap = new Since(at, $"The run has outgrown the {MaxBytes >> 20} MiB that the checker remembers.");
                break;
            case FeedEntry.Turn turn:
                Run(at, turn, _roles[turn.Role]);
                Release(at, _roles[turn.Role]);
                break;
            case FeedEntry.Durable durable:
                _roles[durable.Role].Durable(durable.Through);
                Release(at, _roles[durable.Role]);
                break;
            case FeedEntry.Down down:
                _world.Crashes(_roles[down.Role].Address);
                Look(at, _roles[down.Role].Address, null);
                break;
            case FeedEntry.Gap gap:
                Gap = new Since(at, gap.Reason);
                break;
        }
    }

    private bool HasOutgrown(FeedEntry.Turn entry)
    {
        _unmeasured += entry.Writes ? entry.Payload.Length + BytesOfATurn : 0;
        if (_unmeasured <= MaxBytes)
        {
            return false;
        }

        _unmeasured = 0;
        return _world.MeasureBytes() + MeasureHistories() > MaxBytes;
    }

    private void Run(long at, FeedEntry.Turn entry, RoleReplay<FollowedTurn> role)
    {
        if (IsEarly(entry))
        {
            throw new TurnMismatch($"it receives a message from a turn of {entry.Sender} that is missing");
        }

        var boot = entry is { Sender: null, Timer: null } ? Boot(at, role, role.Role.ReadDisk(entry.Payload)) : null;
        role.Begin(entry.Number);
        var (input, before, allocated) = (boot ?? InputOf(entry, role), role.State, GC.GetAllocatedBytesForCurrentThread());
        var step = role.Run(input, entry.Chosen, entry.Clock, taken =>
            taken.Effects.Count == entry.Effects ? null : $"it has {Counted.Of(taken.Effects.Count, "effect")} instead of {entry.Effects}");
        var bytes = GC.GetAllocatedBytesForCurrentThread() - allocated + (3L * entry.Payload.Length); // as bytes, and as UTF-16
        var turn = new FollowedTurn(at, entry, new Happening(role.Address, input, before, step.State, step.Effects), bytes);
        role.Hold(turn, entry.Writes);
        NoteSent(turn, early: true);
        Ran?.Invoke(turn);
        Report<HistoryEvent.Invoked>(at, turn);
    }

    private static Input InputOf(FeedEntry.Turn entry, RoleReplay<FollowedTurn> role) => entry.Timer is { } timer
        ? role.Expire(timer.Name)
        : role.Role.ReadMessage(entry.Payload) switch
        {
            IWork work when entry.Sender == role.Address && entry.Envelope == 0 => role.Finish(work),
            var message => new Input.Deliver(entry.Sender!.Value, message),
        };

    private Input.Boot Boot(long at, RoleReplay<FollowedTurn> role, object disk)
    {
        if (!role.HasBooted && !role.Role.EmptyDisk.Equals(disk))
        {
            OldDisks ??= new Since(at, "It began with data from an earlier lab, whose history is unknown.");
            if (!_form.JudgesFrom(disk))
            {
                GiveUp(OldDisks);
            }
        }

        role.Recover(disk, mayHaveRun: true).ForEach(kept => Count(kept, isUp: false));
        return new Input.Boot(disk);
    }

    private void Release(long at, RoleReplay<FollowedTurn> role)
    {
        while (role.Release() is { } turn)
        {
            NoteSent(turn, early: false);
            Report<HistoryEvent.Completed>(at, turn);
            Count(turn, isUp: true);
        }
    }

    /// <summary>Lets a turn happen to the world that the invariants see.</summary>
    internal void Count(FollowedTurn turn, bool isUp)
    {
        turn.IsKept = true;
        Kept?.Invoke(turn);
        if (_judge.Open.Count == 0)
        {
            return; // Observers cost time and memory.
        }

        _world.Happens(turn.Happening);
        if (!isUp)
        {
            _world.Crashes(turn.Happening.Where);
        }

        Look(turn.At, turn.Happening.Where, turn.Happening);
    }

    /// <summary>A live verdict is an alarm, so it is not raised for a run outside what the algorithm assumes.</summary>
    private void Look(long at, Address where, Happening? turn)
    {
        if (!_world.IsWhole || _judge.Open.Count == 0)
        {
            return;
        }

        if (_scenario.Timing == Timing.SynchronousRounds)
        {
            GiveUp(new Since(at, "It assumes synchronous rounds, which real processes do not guarantee."));
        }
        else if (_scenario.Assumption is { } assumption && !assumption.Holds(_world))
        {
            GiveUp(new Since(at, $"Its assumption is false: {assumption.Claim}"));
        }

        foreach (var verdict in _judge.Look(null))
        {
            var headline = verdict.Property.HeadlineOfFailure(_world, FaultsUntil(at));
            var breach = new BreachWords(_scenario, _form, _world).Of(verdict, where, turn);
            _breaches[verdict.Property] = new Since(at, $"{headline} {breach}".TrimStart());
        }

        if (_judge.Looks % LooksBeforeForgetting == 0)
        {
            _world.Forget();
        }
    }

    /// <summary>What is not broken yet is not checked from here on.</summary>
    private void GiveUp(Since why)
    {
        foreach (var property in _judge.Open)
        {
            _doubts[property] = why;
        }

        _judge.Close();
    }

    private void NoteSent(FollowedTurn turn, bool early)
    {
        var (number, where) = (turn.Entry.FirstSent, turn.Happening.Where);
        foreach (var effect in turn.Happening.Effects)
        {
            if (effect is Effect.Send send)
            {
                _lastSent[where] = send.Early == early ? Math.Max(_lastSent[where], number) : _lastSent[where];
                number++;
            }
        }
    }

    private void Report<T>(long at, FollowedTurn turn)
        where T : HistoryEvent
    {
        foreach (var effect in turn.Happening.Effects)
        {
            if (effect is Effect.Report { Event: T report })
            {
                _unmeasured += turn.Entry.Payload.Length;
                Reported?.Invoke(at, turn.Happening.Where, report);
            }
        }
    }
}
