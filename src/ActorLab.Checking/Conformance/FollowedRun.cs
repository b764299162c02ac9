using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Something that is the case from a moment on.</summary>
/// <param name="At">Microseconds since the Unix epoch.</param>
/// <param name="Sentence">What.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Since(long At, string Sentence);

/// <summary>
/// Follows a running cluster through the feeds of its nodes, and judges the scenario's invariants after every turn that
/// others could see. Entries must come in an order that keeps causes before effects.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class FollowedRun
{
    /// <summary>Observers and histories remember the past, so they may grow with what is written and answered.</summary>
    private const long MaxBytes = 64 << 20;
    private const int BytesOfATurn = 200;

    private readonly LiveForm _form;
    private readonly FollowedRole[] _roles;
    private readonly Dictionary<Address, FollowedRole> _byAddress;
    private readonly InvariantWatch _invariants;
    private long _unmeasured; // at most this many bytes were added since the last measurement

    public FollowedRun(Scenario scenario, LiveForm form)
    {
        _form = form;
        _roles = [.. scenario.Placements.Select(placement => new FollowedRole(placement))];
        _byAddress = _roles.ToDictionary(role => role.Address);
        _invariants = new InvariantWatch(scenario, form);
    }

    /// <summary>A turn ran; it may still be lost in a crash.</summary>
    public event Action<FollowedTurn>? Ran;

    /// <summary>A client role reported an invocation, or let a completion be seen.</summary>
    public event Action<long, Address, HistoryEvent>? Reported;

    /// <summary>Why turns are no longer followed; null while they are.</summary>
    public Since? Gap { get; private set; }

    /// <summary>Set if a role began with a disk whose past is unknown.</summary>
    public Since? OldDisks { get; private set; }

    /// <summary>How many turns the invariants were judged after.</summary>
    public long Judged => _invariants.Looks;

    /// <summary>Measures what the listeners of <see cref="Reported"/> keep, in bytes.</summary>
    internal Func<long> MeasureHistories { get; init; } = () => 0;

    /// <inheritdoc cref="InvariantWatch.EvidenceFor"/>
    internal (long Count, string Sentence) EvidenceFor(Property.Always property) => _invariants.EvidenceFor(property);

    /// <summary>When the property became false, and why; null if it never was.</summary>
    public Since? BreachOf(Property.Always property) => _invariants.BreachOf(property);

    /// <summary>Why the property was not judged up to the last entry; null if it was.</summary>
    public Since? DoubtOf(Property.Always property) =>
        _invariants.DoubtOf(property) ?? Gap
        ?? (_roles.FirstOrDefault(role => !role.HasBooted) is { } absent ? new Since(0, $"{absent.Address} has not started yet.") : null)
        ?? (Judged == 0 ? new Since(0, "The roles are starting.") : null);

    /// <summary>Whether an entry receives a message that no entry so far has sent.</summary>
    public bool IsEarly(FeedEntry entry) =>
        Gap is null && entry is FeedEntry.Turn { Sender: { } sender } turn && _byAddress.TryGetValue(sender, out var from) && turn.Envelope > from.LastSent;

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
            Gap = new Since(at, error is FeedMismatch ? error.Message : $"A turn could not be replayed ({error.Message}).");
        }
    }

    private void Follow(long at, FeedEntry entry)
    {
        switch (entry)
        {
            case FeedEntry.Turn turn:
                Run(at, turn, _roles[turn.Role]);
                Release(at, _roles[turn.Role]);
                break;
            case FeedEntry.Durable durable:
                _roles[durable.Role].Durable(durable.Through);
                Release(at, _roles[durable.Role]);
                break;
            case FeedEntry.Down down:
                _invariants.Crashes(at, _roles[down.Role].Address);
                break;
            case FeedEntry.Gap gap:
                Gap = new Since(at, gap.Reason);
                break;
        }
    }

    private void Run(long at, FeedEntry.Turn entry, FollowedRole role)
    {
        _unmeasured += entry.Writes ? entry.Payload.Length + BytesOfATurn : 0;
        if (_unmeasured > MaxBytes)
        {
            _unmeasured = _invariants.MeasureBytes() + MeasureHistories() <= MaxBytes
                ? 0
                : throw new FeedMismatch($"The run has outgrown the {MaxBytes >> 20} MiB that the judge remembers.");
        }

        if (IsEarly(entry))
        {
            throw new FeedMismatch($"{role.Address} received a message from a turn of {entry.Sender} that is missing.");
        }

        var input = role.InputOf(entry);
        if (input is Input.Boot boot)
        {
            Boot(at, role, boot.Disk);
        }

        var turn = role.Run(at, entry, input);
        Ran?.Invoke(turn);
        Report<HistoryEvent.Invoked>(at, turn);
    }

    private void Boot(long at, FollowedRole role, object disk)
    {
        if (!role.HasBooted && !role.IsEmpty(disk))
        {
            OldDisks ??= new Since(at, "It began with data from an earlier lab, whose history is unknown.");
            if (!_form.JudgesFrom(disk))
            {
                _invariants.GiveUp(OldDisks);
            }
        }

        foreach (var kept in role.Recover(disk))
        {
            _invariants.Happens(kept, isUp: false);
        }
    }

    private void Release(long at, FollowedRole role)
    {
        while (role.Release() is { } turn)
        {
            Report<HistoryEvent.Completed>(at, turn);
            _invariants.Happens(turn, isUp: true);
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
