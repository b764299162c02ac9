namespace ActorLab.Seeded;

/// <summary>A timer or a timed wait that did not run out, and so was probably a time limit.</summary>
/// <param name="Step">The number of the step that has set it.</param>
/// <param name="Time">How long it was.</param>
internal sealed record TimeLimit(int Step, TimeSpan Time);

/// <summary>Finds the time limits of a run. Where one is set, slowness is most likely to matter.</summary>
internal sealed class TimeLimits
{
    private const int MaxOpen = 10_000, MaxReported = 100;

    private static readonly TimeSpan MaxTime = TimeSpan.FromSeconds(10);

    private readonly Dictionary<Ticket, TimeLimit> _open = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<(string Lane, TimeSpan Time)> _ticking = [];

    /// <summary>The shortest first. The last tick of a timer that was stopped is not one.</summary>
    public IEnumerable<TimeLimit> Shortest => _open.Where(one => !_ticking.Contains((one.Key.Name.Lane, one.Value.Time)))
        .Select(one => one.Value).OrderBy(one => (one.Time, one.Step)).DistinctBy(one => one.Step).Take(MaxReported);

    public void Set(Ticket ticket, long step, TimeSpan time)
    {
        if (time > TimeSpan.Zero && time <= MaxTime && _open.Count < MaxOpen)
        {
            _open[ticket] = new((int)step, time);
        }
    }

    public void RunsOut(Ticket ticket)
    {
        if (_open.Remove(ticket, out var limit))
        {
            _ticking.Add((ticket.Name.Lane, limit.Time));
        }
    }
}
