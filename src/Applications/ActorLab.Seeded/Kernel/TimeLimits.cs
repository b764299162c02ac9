using System.Diagnostics;
using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>A moment at which a stall may matter, because a sleep or a time limit is running.</summary>
/// <param name="Step">How many steps come before it.</param>
/// <param name="Left">How long the sleep still lasts then. Null for a limit that did not run out, and for the end of a sleep.</param>
public sealed record StallTarget(int Step, TimeSpan? Left = null);

/// <summary>
/// Finds the sleeps and time limits of a plain run, and the work that they wait for. A sleep is a timer or a timed wait that runs out.
/// </summary>
public sealed class TimeLimits(World world)
{
    private const int MaxOpen = 10_000, MaxOfLibraries = 100;

    /// <summary>Of the work that follows the start of a sleep without a pause, this many steps are stalled one by one.</summary>
    private const int MaxFirstSteps = 30;

    private static readonly TimeSpan MaxTime = TimeSpan.FromSeconds(10);

    private readonly Dictionary<Ticket, (int Step, TimeSpan Time)> _ofLibraries = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<(string Lane, TimeSpan Time)> _ticking = [];
    private readonly List<UsersLimit> _ofUsers = [];
    private readonly List<UsersLimit> _running = [];

    /// <summary>Tells the methods with which a library sets a timer that it keeps itself, so that .NET sees only its ticks.</summary>
    public Func<MethodBase, bool>? SetsOwnTimer { get; set; }

    /// <summary>
    /// For each sleep and limit of the user's code: its start, and the last work before its end. For each sleep also its end, and the work
    /// that follows its start at once. A library's own timer may be either. Sleeps come first, and then the shortest.
    /// </summary>
    public IEnumerable<StallTarget> OfUsers
    {
        get
        {
            var limits = _ofUsers.OrderBy(one => one.End is null).ThenBy(one => one.Time).ToList();
            return limits.Select(one => one.Target(one.Start))
                .Concat(limits.Select(one => one.Target(one.LastWork ?? one.Start)))
                .Concat(limits.Where(one => one.End is not null || one.IsOfLibrary).SelectMany(one => one.FirstWork.Select(one.Target)))
                .Concat(limits.Select(one => one.End).OfType<int>().Select(end => new StallTarget(end)))
                .DistinctBy(one => one.Step);
        }
    }

    /// <summary>Where libraries have set limits, the shortest first. The last tick of a stopped timer is not one.</summary>
    public IEnumerable<StallTarget> OfLibraries => _ofLibraries.Where(one => !_ticking.Contains((one.Key.Name.Lane, one.Value.Time)))
        .Select(one => one.Value).OrderBy(one => (one.Time, one.Step)).Select(one => new StallTarget(one.Step)).Distinct()
        .Take(MaxOfLibraries);

    /// <summary>The current step sets a timer, or begins a timed wait.</summary>
    /// <param name="time">How long it is.</param>
    /// <param name="isOff">Whether it has been called off, or what it waits for has come. Null for a timer that repeats.</param>
    /// <param name="ticket">Its step.</param>
    public void Set(TimeSpan time, Func<bool>? isOff, Ticket ticket)
    {
        if (time <= TimeSpan.Zero || time > MaxTime || _ofLibraries.Count + _ofUsers.Count >= MaxOpen)
        {
            return;
        }

        var step = (int)world.Log.Count;
        if (isOff is not null && IsUserCalling())
        {
            _ofUsers.Add(new(new(step, time), time, world.Now + time, isOff));
            _running.Add(_ofUsers[^1]);
        }
        else
        {
            _ofLibraries[ticket] = (step, time);
        }
    }

    /// <summary>A library reads the clock when it sets a timer of its own. How long that timer is cannot be seen.</summary>
    public void ReadClock()
    {
        if (SetsOwnTimer is not { } setsTimer || _ofUsers.Count >= MaxOpen)
        {
            return;
        }

        var step = (int)world.Log.Count;
        if (HookSwitch.Outside(() => new StackTrace().GetFrames().Any(frame => frame.GetMethod() is { } method && setsTimer(method)))
            && IsUserCalling())
        {
            _ofUsers.Add(new(new(step), MaxTime, world.Now + MaxTime, IsOff: () => world.RestedAt >= step) { IsOfLibrary = true });
            _running.Add(_ofUsers[^1]);
        }
    }

    public void RunsOut(Ticket ticket)
    {
        if (_ofLibraries.Remove(ticket, out var limit))
        {
            _ticking.Add((ticket.Name.Lane, limit.Time));
        }
    }

    /// <summary>The next step is about to begin.</summary>
    /// <param name="isWork">Whether it is more than the tick of a timer.</param>
    public void Precede(bool isWork)
    {
        var step = (int)world.Log.Count;
        _running.RemoveAll(limit => limit.End is not null || limit.IsOff());
        foreach (var limit in _running)
        {
            if (world.Now >= limit.Due)
            {
                limit.End = step;
            }
            else if (isWork)
            {
                limit.LastWork = new(step, limit.Due - world.Now);
                if (world.RestedAt < limit.Start.Step && limit.FirstWork.Count < MaxFirstSteps)
                {
                    limit.FirstWork.Add(limit.LastWork);
                }
            }
        }
    }

    private bool IsUserCalling() =>
        world.Process.IsInUsersCode?.Invoke() == true || HookSwitch.Outside(() => Caller.HasUsersCode(new StackTrace()));

    private sealed record UsersLimit(StallTarget Start, TimeSpan Time, TimeSpan Due, Func<bool> IsOff)
    {
        /// <summary>Whether a library keeps it. It counts as running until no work is left.</summary>
        public bool IsOfLibrary { get; init; }

        public List<StallTarget> FirstWork { get; } = [];

        public StallTarget? LastWork { get; set; }

        /// <summary>How many steps had begun when it ran out; null if it did not.</summary>
        public int? End { get; set; }

        public StallTarget Target(StallTarget moment) => End is null ? moment with { Left = null } : moment;
    }
}
