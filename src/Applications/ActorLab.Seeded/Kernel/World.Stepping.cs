namespace ActorLab.Seeded;

// From one step to the next: timers run out, time moves on, and the scheduler picks among the work that is ready.
public sealed partial class World
{
    private const long MaxRestlessSteps = 1_000_000;

    /// <returns>Null if the run is over.</returns>
    private object? Next()
    {
        while (!_isOver)
        {
            Process = Driver;
            _stepOwner = null;
            WakePolled();
            if (_ready.Count == 0 && !Rest())
            {
                End(new Escaped("Nothing is left to run, and nothing waits for a time: the test waits for something that never comes."));
                break;
            }

            while (_timers.TryPeek(out var timer, out var when) && when.Due <= _now)
            {
                _timers.Dequeue();
                if (timer.Work is IKernelEvent happening)
                {
                    Cause = timer.Cause;
                    happening.Happen();
                }
                else if (timer.Work is not Alarm { IsOff: true })
                {
                    Limits?.RunsOut(timer.Ticket!);
                    _ready.Add(timer);
                }
            }

            if (_ready.Count > 0 && Pick() is { } work)
            {
                return work;
            }
        }

        return null;
    }

    /// <summary>Moves time to the next timer.</summary>
    /// <returns>False if there is none.</returns>
    private bool Rest()
    {
        var hasTimer = _timers.TryPeek(out _, out var next);
        _now = Math.Max(_now, next.Due);
        _restedAt = Log.Count;
        return hasTimer;
    }

    /// <returns>Null if the work that was picked does not run now.</returns>
    private object? Pick()
    {
        if (Breakpoint is var (at, reached) && _now >= at.Ticks)
        {
            Breakpoint = null;
            Observe(reached);
            return null;
        }

        var chosen = Trail is null ? TakeAny() : TakeInOrder(Trail);
        var (owner, work, _, ticket, cause) = chosen;
        if (owner.Held is not null || owner.IsDead)
        {
            owner.Held?.Add(chosen);
            return null;
        }

        if (owner != Driver && Scheduler.StallOf(chosen) is { Ticks: > 0 } stall)
        {
            Schedule(stall, new Stalled(this, chosen with { Ticket = Trail?.Stalls(ticket!, stall) }));
            return null;
        }

        if (Log.Count - _restedAt > MaxRestlessSteps)
        {
            End(new Escaped($"The run has not come to rest for {MaxRestlessSteps:N0} steps, so its time stands almost still "
                + $"({Log.Current}): let that loop wait for a timer."));
            return null;
        }

        Process = owner;
        Cause = owner == Driver ? null : cause;
        owner.BeforeStep?.Invoke();
        Trail?.Begins(ticket!);

        // A trail does not keep how long each step took, so all take the same.
        _now += Trail is null ? Scheduler.StepTicks : TimeSpan.TicksPerMicrosecond;
        _stepOwner = owner;
        Log.Begin(_now, owner, work is Waiter waiter ? waiter.Strand.Thread : work);
        _inStep = (Trail?.Salt ?? Log.Count, 0, 0, 0);
        return work;
    }
}
