using System.Diagnostics.CodeAnalysis;
using ActorLab.Agent;
using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Internal;
using static ActorLab.Seeded.DotNetInternals.OfBrowser;

namespace ActorLab.BrowserCluster;

/// <summary>
/// Runs the work of all nodes on one thread, in first-come order. When no work is ready, time jumps to the next timer.
/// The simulated machine's <see cref="World"/> parks a real thread for each wait, which a browser cannot do.
/// </summary>
public sealed class EventLoop
{
    private const int MaxStepsAtOnce = 500_000;
    private const int ReadsOfSpin = 1_000;
    private const ulong HashPrime = 1_099_511_628_211;

    private readonly WorkQueue _ready = new();
    private readonly PriorityQueue<Work, long> _timers = new();
    private readonly NestedWaits _waits = new();
    private readonly ulong _seed;
    private Dice _latencies;
    private long _now;
    private long _steps;
    private long _drawsInStep;
    private long _readsInStep;

    /// <summary>Replaces the loop before it, which must not run again.</summary>
    public EventLoop(long seed)
    {
        _seed = (ulong)seed;
        _latencies = new Dice(_seed);
        Process = Driver;
        Current = this;
    }

    public static EventLoop Current { get; private set; } = null!;

    /// <summary>Owns the work of the network and of the lab. No fault strikes it.</summary>
    public LoopProcess Driver { get; } = new();

    /// <summary>The process whose step is running.</summary>
    public LoopProcess Process
    {
        get;
        set
        {
            field = value;
            value.Entered?.Invoke();
        }
    }

    /// <summary>What the record of messages knows of the present step. Work inherits the cause of the step that makes it.</summary>
    public RecordedThread Recorded { get; } = new();

    /// <summary>The thread that the present step would have. Each step has a new one, unless it goes on after a blocking call.</summary>
    [AllowNull]
    internal VirtualThread Thread { get => field ??= new(); set; }

    /// <summary>The actors whose handlers block.</summary>
    internal Dictionary<ActorCell, BlockedActor> BlockedActors { get; } = [];

    /// <summary>Takes a sentence about the running process for the program's log.</summary>
    public Action<string>? Warn { get; set; }

    /// <summary>Takes a sentence about threads of the running process that wait for each other's locks.</summary>
    public Action<string>? Deadlocked { get; set; }

    /// <summary>Null for a run that the page shows.</summary>
    public RunVariation? Variation { get; init; }

    /// <summary>Whether time passes for a step that keeps reading the clock. Akka's test kit does so when a limit is due.</summary>
    public bool EndsSpins { get; set; }

    /// <inheritdoc cref="Shuffle"/>
    public bool IsShuffled => _ready.IsShuffled;

    /// <summary>Whether the reader's code has read a clock.</summary>
    public bool IsClockRead { get; set; }

    public BusySpans Busy { get; } = new();

    public long Steps => _steps;

    public TimeSpan Now => new(_now);

    public long Micros => _now / TimeSpan.TicksPerMicrosecond;

    /// <summary>Of the time of every step, and of every packet's bytes.</summary>
    public ulong TraceHash { get; private set; }

    /// <summary>For each of .NET's timers that is set, its next alarm.</summary>
    public Dictionary<object, Alarm> Alarms { get; } = new(ReferenceEqualityComparer.Instance);

    /// <summary>Makes an <see cref="Action"/>, a task or an item of the thread pool ready to run.</summary>
    public void Post(LoopProcess owner, object work)
    {
        if (Lateness() is { Ticks: > 0 } late)
        {
            Arm(late, new Work(owner, work, Recorded.Cause));
        }
        else
        {
            _ready.Add(new Work(owner, work, Recorded.Cause), mayShuffle: owner != Driver && Process != Driver);
        }
    }

    /// <summary>From now on a seed draws the order of the nodes' work. What the lab does, such as typing lines, keeps its order.</summary>
    public void Shuffle(long seed) => _ready.Shuffle(seed);

    public void After(TimeSpan delay, LoopProcess owner, Action work) => Arm(delay, new Work(owner, work, Recorded.Cause));

    public void After(TimeSpan delay, LoopProcess owner, Alarm work) => Arm(delay + Lateness(), new Work(owner, work, Recorded.Cause));

    /// <inheritdoc cref="World.AlarmsOf"/>
    public IEnumerable<(Alarm Alarm, TimeSpan DueIn)> AlarmsOf(LoopProcess owner) =>
        from timer in _timers.UnorderedItems
        where timer.Element.Owner == owner && timer.Element.Item is Alarm { IsOff: false }
        select ((Alarm)timer.Element.Item, new TimeSpan(timer.Priority - _now));

    /// <summary>The time for .NET's clocks.</summary>
    public TimeSpan ReadClock()
    {
        if (EndsSpins && ++_readsInStep % ReadsOfSpin == 0)
        {
            _now += TimeSpan.TicksPerMillisecond;
        }

        return Now;
    }

    /// <summary>In a variation, work takes time.</summary>
    public void TakeTime() => _now += Variation?.Delay(Now).Ticks ?? 0;

    /// <summary>Does something at once, as another process.</summary>
    public void As(LoopProcess other, Action work)
    {
        var own = Process;
        Process = other;
        try
        {
            work();
        }
        finally
        {
            Process = own;
        }
    }

    public void Resume(LoopProcess process)
    {
        foreach (var work in process.Held ?? [])
        {
            _ready.Add((Work)work);
        }

        process.Held = null;
    }

    public TimeSpan DrawUpTo(TimeSpan limit) => _latencies.UpTo(limit);

    /// <inheritdoc cref="World.Fill"/>
    public void Fill(Span<byte> bytes)
    {
        var dice = new Dice(Dice.Scramble(~_seed) + (ulong)((_steps << 24) + _drawsInStep++));
        foreach (ref var value in bytes)
        {
            value = (byte)dice.Next();
        }
    }

    /// <summary>A reader's messages name their assembly, which has another number in each run. So only their lengths repeat.</summary>
    public void AddToTrace(ReadOnlySpan<byte> packet) => AddToTrace((ulong)packet.Length);

    /// <summary>
    /// Takes steps until the deadline, or until the condition holds. A step that blocks calls this too. The other work then runs on top
    /// of its stack, so an outer wait cannot end before an inner one.
    /// </summary>
    /// <exception cref="TimeoutException">There is too much work to get there.</exception>
    public void RunUntil(TimeSpan deadline, Func<bool>? isDone = null)
    {
        var process = Process;
        var caller = ThreadContext.Capture();
        var blocked = CodeGuard.Place;
        var statement = CodeGuard.Statement;
        var cause = Recorded.Cause;
        var limit = _steps + MaxStepsAtOnce;
        var spans = Busy.Count;
        var thread = Thread;
        var outerWaits = _waits.Begin(blocked, deadline, isDone);
        var began = Now;
        thread.Outermost = null; // Its calls that have blocked go on during this wait.
        thread.Holds++;
        ThreadContext.None.Restore();
        try
        {
            while (isDone?.Invoke() != true && Next(deadline.Ticks) is { } work)
            {
                _waits.RequireNoneOverdue(outerWaits, Now);
                try
                {
                    Run(work);
                }
                catch (Exception) when (work.Owner.IsDead)
                {
                    // A process that exits leaves its step by an exception.
                }

                var calls = CodeGuard.CallsInStep;
                CodeGuard.BetweenSteps(Now, blocked);
                if (_steps > limit)
                {
                    throw new TimeoutException($"The nodes took {MaxStepsAtOnce:N0} steps without a rest, which is too much for a page.");
                }

                if (!work.Owner.IsDead && Busy.Add(_now, calls) && PassSpan(blocked, Busy.Count - spans) >= deadline)
                {
                    break;
                }
            }

            _waits.RequireNoneOverdue(outerWaits, Now);
        }
        finally
        {
            _waits.End(outerWaits);
            CodeGuard.GoOnAt(blocked, statement);
            thread.Holds--;
            Thread = thread;
            Process = process;
            Recorded.Cause = cause;
            caller.Restore();
        }

        if (blocked is not null && Now > began)
        {
            NestedWaits.RequireNoSiblingHeldUp(thread, Now - began, hasTimedOut: isDone?.Invoke() == false);
        }
    }

    private void AddToTrace(ulong value) => TraceHash = (TraceHash ^ value) * HashPrime;

    private TimeSpan Lateness() => Variation?.Lateness(Now) ?? TimeSpan.Zero;

    private void Arm(TimeSpan delay, Work work) => _timers.Enqueue(work, _now + Math.Min(delay.Ticks, long.MaxValue / 2));

    /// <returns>The time after it. The timers that are due by then take their turn after the work that is ready.</returns>
    private TimeSpan PassSpan((string File, int Line)? blocked, int spansOfWait)
    {
        if (blocked is { } place && spansOfWait > BusySpans.MaxUnwatched)
        {
            CodeGuard.RefuseToBlockWhileBusy(place);
        }

        _now += BusySpans.Length.Ticks;
        while (_timers.TryPeek(out _, out var due) && due <= _now)
        {
            _ready.Add(_timers.Dequeue());
        }

        return Now;
    }

    private Work? Next(long deadline)
    {
        if (_ready.Take(Variation) is { } work)
        {
            return work;
        }

        Busy.Rest();
        if (_timers.TryPeek(out _, out var due) && due <= deadline)
        {
            _now = Math.Max(_now, due);
            return _timers.Dequeue();
        }

        _now = Math.Max(_now, deadline);
        return null;
    }

    private void Run(Work work)
    {
        if (work.Owner.IsDead)
        {
            return;
        }

        if (work.Owner.Held is { } held)
        {
            held.Add(work);
            return;
        }

        Process = work.Owner;
        Thread = null;
        InternalCurrentActorCellKeeper.Current = null; // Akka's test kit leaves its actor there.
        Recorded.Cause = work.Owner == Driver ? 0 : work.Cause;
        _steps++;
        _drawsInStep = 0;
        _readsInStep = 0;
        AddToTrace((ulong)_now);
        switch (work.Item)
        {
            case Action action:
                action();
                break;
            case Task task:
                ExecuteDirectly(task, System.Threading.Thread.CurrentThread);
                break;
            default:
                ((IThreadPoolWorkItem)work.Item).Execute();
                break;
        }
    }
}
