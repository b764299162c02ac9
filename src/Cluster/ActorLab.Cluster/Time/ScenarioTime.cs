using System.Diagnostics;

namespace ActorLab.Cluster;

/// <summary>
/// The time of one scenario on one node, which its timers, clocks, works and users' time limits all follow. It runs with real time, or it
/// is held and stands still until the lab moves it. It never goes back. Safe for any thread.
/// </summary>
internal sealed class ScenarioTime
{
    private readonly Lock _lock = new();
    private readonly long _began = Stopwatch.GetTimestamp();
    private volatile Reading _reading = new(false, 0, TimeSpan.Zero, false);

    public bool IsHeld => _reading.IsHeld;

    /// <summary>How much of it has passed on this node.</summary>
    public TimeSpan Elapsed => _reading is var now && now.IsHeld ? now.Timers : Stopwatch.GetElapsedTime(_began) - now.Timers;

    /// <summary>What happened while it was held, until the lab asks.</summary>
    public HeldTurns Turns { get; } = new();

    /// <summary>What it shows at a moment of real time. Both are microseconds since the Unix epoch.</summary>
    public long At(long real) => _reading is var now && now.IsHeld ? now.Clock : real - now.Clock;

    /// <returns>Whether it was held, and runs again.</returns>
    public bool Follow(TimePlan plan)
    {
        lock (_lock)
        {
            var (wasHeld, elapsed) = (IsHeld, Elapsed);
            if (!plan.IsHeld)
            {
                _reading = new Reading(false, plan.Lag, Stopwatch.GetElapsedTime(_began) - elapsed, false);
            }
            else if (!wasHeld)
            {
                Turns.Take();
                _reading = new Reading(true, plan.Shows ?? TraceRing.Now - plan.Lag, elapsed, false);
            }

            return wasHeld && !plan.IsHeld;
        }
    }

    /// <summary>The first move only sets the clock: a node that started meanwhile has not lived through the time in between.</summary>
    public void MoveTo(long shows)
    {
        lock (_lock)
        {
            if (_reading is { IsHeld: true } now && shows >= now.Clock)
            {
                _reading = new Reading(true, shows, now.Timers + TimeSpan.FromMicroseconds(now.WasMoved ? shows - now.Clock : 0), true);
            }
        }
    }

    /// <summary>While time is held, <c>Clock</c> and <c>Timers</c> are what it shows. Otherwise they are how far it is behind.</summary>
    private sealed record Reading(bool IsHeld, long Clock, TimeSpan Timers, bool WasMoved);
}
