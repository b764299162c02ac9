using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>Something left the simulation, or would keep it from ending. The message is a sentence for the user.</summary>
internal sealed class Escaped(string sentence) : Exception(sentence);

/// <summary>Work that waits for a time, and may be called off until then.</summary>
internal abstract class Alarm : IThreadPoolWorkItem
{
    public abstract bool IsOff { get; }

    public abstract void Execute();
}

/// <summary>
/// One run. The seed picks the next step among all that are ready. A step takes a microsecond, and when none is ready, time jumps to the
/// next timer. A real process has one world at a time.
/// </summary>
internal sealed partial class World
{
    public static readonly DateTime Epoch = new(2030, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private const long MaxRestlessSteps = 1_000_000, MaxClockReads = 1_000_000;

    /// <summary>A step that reads the clock more often than this is waiting for it.</summary>
    private const long FreeClockReads = 1_000;

    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(15), StepLimit = TimeSpan.FromSeconds(30);

    private readonly List<(SeededProcess Owner, object Work)> _ready = [];
    private readonly PriorityQueue<(SeededProcess Owner, object Work), (long Due, long Order)> _timers = new();
    private readonly ManualResetEventSlim _finished = new();
    private readonly ulong _seed;
    private Dice _picks;
    private (long Step, long Draws, long ClockReads) _inStep;
    private long _now, _order, _restedAt;
    private Exception? _trouble;
    private bool _isOver;

    public World(long seed)
    {
        (_seed, _picks) = ((ulong)seed, new Dice((ulong)seed));
        Process = Host = new SeededProcess(this, "lab");
        Host.Ended += (_, uncaught) => End(uncaught);
    }

    /// <summary>After the run, for what must not outlive it.</summary>
    public event Action? Finished;

    /// <summary>Told what the user must know at once, such as where a run is that takes long in real time.</summary>
    public static Action<string>? Remark { get; set; }

    public static World Current { get; private set; } = null!;

    /// <summary>The process of whoever drives the others.</summary>
    public SeededProcess Host { get; }

    /// <summary>Whose step is under way.</summary>
    public SeededProcess Process { get; private set; }

    public TimeSpan Now => new(_now);

    public bool IsOver => _isOver;

    /// <summary>The last step after which nothing was ready to run.</summary>
    public long RestedAt => _restedAt;

    public StepLog Log { get; } = new();

    /// <summary>How often this step has drawn random bytes.</summary>
    public long Draws => _inStep.Draws;

    /// <summary>Called once, before the first step at or after its time, and not as a step, so that the run stays the same.</summary>
    public (TimeSpan At, Action Reached)? Breakpoint { get; set; }

    /// <summary>Dice for one purpose, which other purposes do not disturb.</summary>
    public Dice DiceFor(int purpose) => new(Dice.Scramble(_seed) + (ulong)purpose);

    /// <summary>Takes steps until the body is done.</summary>
    /// <returns>What the body threw, an <see cref="Escaped"/>, or null.</returns>
    public Exception? Run(Func<Task> body)
    {
        Current = this;
        Post(Host, () => body().ContinueWith(
            done => End(done.Exception?.InnerException ?? (done.IsCanceled ? new TaskCanceledException(done) : null)),
            CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default));
        new Strand(Drive).GiveTurn();
        for (var (seen, still) = (-1L, TimeSpan.Zero); !_finished.Wait(LookEvery); seen = Log.Count)
        {
            still = seen == Log.Count && !Debugger.IsAttached ? still + LookEvery : TimeSpan.Zero;
            if (still >= StepLimit)
            {
                IsStuck = true;
                return _trouble ?? new Escaped(
                    $"One step has taken more than {StepLimit.TotalSeconds} s of real time ({Log.Current}): look there for an endless "
                    + "loop, or for a wait in native code, and replace it.");
            }

            Remark?.Invoke($"a long run is at step {Log.Count:N0}: {Log.Current}");
        }

        Finished?.Invoke();
        return _trouble;
    }

    /// <summary>Whether a thread of the run never came back. The real process is then of no more use.</summary>
    public bool IsStuck { get; private set; }

    /// <summary>No further step is taken.</summary>
    public void End(Exception? trouble = null) => (_trouble, _isOver) = (_isOver ? _trouble : trouble, true);

    /// <param name="owner">Whose.</param>
    /// <param name="work">An item of the thread pool, a task or an <see cref="Action"/>.</param>
    public void Post(SeededProcess owner, object work)
    {
        if (!_isOver && (!Process.IsDead || work is Blocked))
        {
            _ready.Add((owner, work));
        }
    }

    /// <inheritdoc cref="Post(SeededProcess, object)"/>
    public void Post(SeededProcess owner, Action work) => Post(owner, (object)work);

    public void After(TimeSpan delay, SeededProcess owner, Action work) => Arm(delay, owner, work);

    public void After(TimeSpan delay, SeededProcess owner, Alarm work) => Arm(delay, owner, work);

    /// <summary>Does something at once, in this step, as another process.</summary>
    public void As(SeededProcess other, Action work)
    {
        (var own, Process) = (Process, other);
        try
        {
            work();
        }
        finally
        {
            Process = own;
        }
    }

    /// <summary>Ends the run because of the call that is being made.</summary>
    /// <param name="does">What the call does, such as <c>opens a socket</c>.</param>
    /// <param name="advice">What to do instead.</param>
    /// <returns>For the hook to throw.</returns>
    public Exception Escape(string does, string advice)
    {
        if (!Process.IsDead)
        {
            End(new Escaped($"{Process.Title} {does}{Hooks.Outside(Caller.Here)}, which a simulation cannot control: {advice}."));
        }

        return new ProcessEnded();
    }

    /// <summary>
    /// The virtual time in ticks, for a program that asks. It moves for a step that keeps asking: a delay of less than a millisecond
    /// ends at once, so correct code spins through the end of a time limit.
    /// </summary>
    public long ReadClock()
    {
        if (++_inStep.ClockReads == MaxClockReads)
        {
            throw Escape("waits for the clock in a loop", "use Task.Delay or Thread.Sleep");
        }

        if (_inStep.ClockReads > FreeClockReads)
        {
            _now += TimeSpan.TicksPerMicrosecond;
        }

        return _now;
    }

    /// <summary>
    /// The bytes depend on the step, not on earlier draws. So what a static constructor draws, once in a real process, hardly ever
    /// changes what the run gets.
    /// </summary>
    public void Fill(Span<byte> bytes)
    {
        var dice = new Dice(Dice.Scramble(~_seed) + ((ulong)_inStep.Step << 24) + (ulong)_inStep.Draws++);
        foreach (ref var one in bytes)
        {
            one = (byte)dice.Next();
        }
    }

    private void Arm(TimeSpan delay, SeededProcess owner, object work)
    {
        if (!Process.IsDead)
        {
            _timers.Enqueue((owner, work), (_now + delay.Ticks, _order++));
        }
    }

    /// <returns>Null if the run is over.</returns>
    private object? Next()
    {
        while (!_isOver)
        {
            WakeBlocked();
            if (_ready.Count == 0 && !Rest())
            {
                End(new Escaped("Nothing is left to run, and nothing waits for a time: the test waits for something that never comes."));
                break;
            }

            while (_timers.TryPeek(out var timer, out var when) && when.Due <= _now)
            {
                _timers.Dequeue();
                if (timer.Work is not Alarm { IsOff: true })
                {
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

    private bool Rest()
    {
        var hasTimer = _timers.TryPeek(out _, out var next);
        (_now, _restedAt) = (Math.Max(_now, next.Due), Log.Count);
        return hasTimer;
    }

    /// <returns>Null if the work that was picked does not run now.</returns>
    private object? Pick()
    {
        if (Breakpoint is var (at, reached) && _now >= at.Ticks)
        {
            Breakpoint = null;
            reached();
            return null;
        }

        var place = _ready.Count == 1 ? 0 : (int)_picks.Below(_ready.Count);
        var (owner, work) = _ready[place];
        _ready[place] = _ready[^1];
        _ready.RemoveAt(_ready.Count - 1);
        if (owner.Held is not null || (owner.IsDead && work is not Blocked))
        {
            owner.Held?.Add(work);
            return null;
        }

        if (Log.Count - _restedAt > MaxRestlessSteps && work is not Blocked)
        {
            End(new Escaped($"The run has not come to rest for {MaxRestlessSteps:N0} steps, so its time stands almost still "
                + $"({Log.Current}): let that loop wait for a timer."));
            return null;
        }

        (Process, _now) = (owner, _now + TimeSpan.TicksPerMicrosecond);
        Log.Begin(_now, owner, work);
        _inStep = (Log.Count, 0, 0);
        return work;
    }

    /// <summary>As on a thread of the pool, an exception that nothing catches ends the process.</summary>
    private static void Execute(SeededProcess owner, object work, Thread thread)
    {
        try
        {
            if (work is Action action)
            {
                action();
            }
            else
            {
                DispatchWorkItem(null, work, thread);
            }
        }
        catch (Exception e)
        {
            owner.Exit(SeededProcess.Aborted, e);
        }

        ResetThreadPoolThread(null, thread);
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    private static extern void DispatchWorkItem(
        [UnsafeAccessorType($"System.Threading.ThreadPoolWorkQueue, {HookAttribute.CoreLibrary}")] object? queue,
        object work, Thread thread);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    private static extern void ResetThreadPoolThread(ExecutionContext? context, Thread thread);
}
