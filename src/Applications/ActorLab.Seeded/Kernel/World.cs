namespace ActorLab.Seeded;

/// <summary>
/// One run. Its <see cref="Scheduler"/> picks the next step among all that are ready. When none is ready, time jumps to the next
/// timer. A real process has one world at a time.
/// </summary>
/// <remarks>
/// Finalizers stay outside the run, but share locks with it. A thread waits for such a lock in real time, without a limit, because a
/// limit would let the machine's load change the run.
/// </remarks>
public sealed partial class World
{
    public static readonly DateTime Epoch = new(2030, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private const long MaxClockReads = 1_000_000;

    /// <summary>A step that reads the clock more often than this is waiting for it.</summary>
    private const long FreeClockReads = 1_000;

    private static int _worlds;

    private readonly List<ReadyWork> _ready = [];
    private readonly PriorityQueue<ReadyWork, (long Due, long Order)> _timers = new();
    private readonly ManualResetEventSlim _finished = new();
    private readonly ulong _seed;
    private (long Step, long Draws, long ClockReads, long Spins) _inStep;
    private bool _isObserving;

    /// <summary>Linux gives no process so high an id, so none of them can be taken for a real one.</summary>
    private int _lastProcessId = 5_000_000;
    private long _now;
    private long _order;
    private long _constructorDraws;
    private long _restedAt;
    private Exception? _trouble;
    private bool _isOver;

    public World(long seed, Scheduling? scheduling = null)
    {
        _seed = (ulong)seed;
        Scheduler = Scheduler.For(this, seed, scheduling ?? Scheduling.Uniform);
        Trail = scheduling?.HasTrail == true ? new Trail(scheduling.RecordsTrace) : null;
        Limits = scheduling?.FirstCome is { Departures: [], Delays: [] } ? new TimeLimits(this) : null;
        Process = Driver = new SimulatedProcess(this, "lab");
        Driver.Ended += (_, uncaught) => End(uncaught);
    }

    /// <summary>Raised after the run, to release what must not outlive it.</summary>
    public event Action? Finished;

    /// <summary>Receives remarks that the user should see at once, such as the progress of a slow run.</summary>
    public static Action<string>? Remark { get; set; }

    public static World Current { get; private set; } = null!;

    /// <summary>Tells it from the other worlds of this real process.</summary>
    public int Number { get; } = ++_worlds;

    /// <summary>The lab's own process. It starts and kills the others, and no fault strikes it.</summary>
    public SimulatedProcess Driver { get; }

    /// <summary>The process whose step is running.</summary>
    public SimulatedProcess Process
    {
        get;
        private set
        {
            field = value;
            value.Statics.Enter();
        }
    }

    /// <summary>What a test has asked for, and silently did not get; null if nothing.</summary>
    public string? Lack { get; set; }

    /// <summary>When it was created, by the real clock.</summary>
    public DateTime RealStart { get; } = DateTime.UtcNow;

    public TimeSpan Now => new(_now);

    public bool IsOver => _isOver;

    /// <summary>Whether a step never returned. The real process cannot make another run then.</summary>
    public bool IsStuck { get; private set; }

    /// <summary>The last step after which nothing was ready to run.</summary>
    public long RestedAt => _restedAt;

    public StepLog Log { get; } = new();

    public Scheduler Scheduler { get; }

    /// <summary>Null unless its scheduling asks for one.</summary>
    public Trail? Trail { get; }

    /// <summary>Null unless the run is in first-come order, with no departure.</summary>
    public TimeLimits? Limits { get; }

    /// <summary>Null unless the run is traced.</summary>
    public ActLog? Acts { get; set; }

    /// <summary>What has led to the code that is running. Work, timers and packets inherit it; the lab's own steps have none.</summary>
    public Act? Cause { get; set; }

    /// <summary>How often this step has drawn random bytes.</summary>
    public long Draws => _inStep.Draws;

    /// <summary>Called once, before the first step at or after its time, and not as a step, so that the run stays the same.</summary>
    public (TimeSpan At, Action Reached)? Breakpoint { get; set; }

    /// <summary>Runs first on the run's first thread, from which all its other threads descend.</summary>
    public Action? Confine { get; set; }

    /// <summary>Whether the text of a stack trace leaves out the frames that may not repeat: see <see cref="StackTraceHooks"/>.</summary>
    public bool RepeatsStackTraces { get; init; }

    /// <summary>Whether a call that would leave the simulation only throws, and does not end the run.</summary>
    public bool SurvivesEscapes { get; set; }

    /// <summary>The messages of the exceptions that such calls have thrown in this real process.</summary>
    public static HashSet<string> SurvivedEscapes { get; } = [];

    /// <summary>What to do about a call that leaves the simulation, unless there is more specific advice.</summary>
    public string UsualAdvice { get; set; } = Escaped.StandIn;

    public int NextProcessId() => ++_lastProcessId;

    /// <summary>New dice for one stream, which draws from the other streams do not disturb.</summary>
    public Dice DiceFor(DiceStream stream) => new(Dice.Scramble(_seed) + (ulong)stream);

    /// <summary>Takes steps until the body is done.</summary>
    /// <returns>What the body threw, an <see cref="Escaped"/>, or null.</returns>
    public Exception? Run(Func<Task> body)
    {
        Current = this;
        Post(Driver, () => body().ContinueWith(
            done => End(done.Exception?.InnerException ?? (done.IsCanceled ? new TaskCanceledException(done) : null)),
            CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default));
        NewPoolStrand(first: Confine).GiveTurn();
        var stuck = Watch();
        Dice.Salt = 0;
        if (stuck is not null)
        {
            IsStuck = true;
            return _trouble ?? stuck;
        }

        _ready.ForEach(work => Trail?.EndsWaiting(work.Ticket!));
        Finished?.Invoke();
        return _trouble;
    }

    /// <summary>Ends the run after this step. Only the first call counts.</summary>
    public void End(Exception? trouble = null)
    {
        if (!_isOver)
        {
            _trouble = trouble;
            _isOver = true;
        }
    }

    /// <summary>Makes work ready to run: an item of the thread pool, a task or an <see cref="Action"/>.</summary>
    public void Post(SimulatedProcess owner, object work)
    {
        if (!_isOver && !Process.IsDead)
        {
            _ready.Add(new(owner, work, Process.IsInUsersCode?.Invoke() == true, Trail?.Issue(work), Cause));
        }
    }

    /// <inheritdoc cref="Post(SimulatedProcess, object)"/>
    public void Post(SimulatedProcess owner, Action work) => Post(owner, (object)work);

    public void After(TimeSpan delay, SimulatedProcess owner, Action work) => Arm(delay, owner, work);

    public void After(TimeSpan delay, SimulatedProcess owner, Alarm work) => Arm(delay, owner, work);

    /// <summary>The alarms of a process that are set.</summary>
    public IEnumerable<(Alarm Alarm, TimeSpan DueIn)> AlarmsOf(SimulatedProcess owner) =>
        from timer in _timers.UnorderedItems
        where timer.Element.Owner == owner && timer.Element.Work is Alarm { IsOff: false }
        select ((Alarm)timer.Element.Work, new TimeSpan(timer.Priority.Due - _now));

    public void Schedule(TimeSpan delay, IKernelEvent happening) =>
        _timers.Enqueue(new(Driver, happening, Cause: Cause), (_now + delay.Ticks, _order++));

    /// <summary>Does something at once, in this step, as another process.</summary>
    public void As(SimulatedProcess other, Action work)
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

    /// <summary>Does work that only watches the run. It moves neither the clock nor the random numbers of the step.</summary>
    public void Observe(Action work)
    {
        var (inStep, wasObserving) = (_inStep, _isObserving);
        _isObserving = true;
        _inStep.Spins = 0;
        try
        {
            work();
        }
        finally
        {
            (_inStep, _isObserving) = (inStep, wasObserving);
        }
    }

    /// <summary>Ends the run because of the call that is being made.</summary>
    /// <param name="does">What the call does, such as <c>opens a socket</c>.</param>
    /// <param name="advice">What to do instead; null for <see cref="UsualAdvice"/>.</param>
    /// <returns>An exception for the hook to throw.</returns>
    public Exception Escape(string does, string? advice = null)
    {
        if (!Process.IsDead)
        {
            var caller = HookSwitch.Outside(Caller.Here);
            var sentence = $"{Process.Title} {does}{caller}, which a simulation cannot control: {advice ?? UsualAdvice}.";
            if (SurvivesEscapes)
            {
                SurvivedEscapes.Add(sentence);
                return new PlatformNotSupportedException(sentence);
            }

            End(new Escaped(sentence));
        }

        return new ProcessEnded();
    }

    /// <summary>
    /// The virtual time in ticks, as a program reads it. If one step keeps reading it, it moves on. Correct code needs that: a delay of
    /// less than a millisecond ends at once, so such code spins through the last part of a timeout.
    /// </summary>
    public long ReadClock()
    {
        if (_isObserving)
        {
            return _now;
        }

        if (++_inStep.ClockReads == MaxClockReads)
        {
            throw Escape("waits for the clock in a loop", "use Task.Delay or Thread.Sleep");
        }

        if (_inStep.ClockReads > FreeClockReads)
        {
            _now += TimeSpan.TicksPerMicrosecond;
        }
        else
        {
            Limits?.ReadClock();
        }

        return _now;
    }

    /// <summary>
    /// Draws random bytes. They depend on the number of the step, and not on what earlier steps drew. So a static constructor, which draws
    /// only in the first run of a real process, does not change later steps.
    /// </summary>
    public void Fill(Span<byte> bytes)
    {
        // In a process that is loaded afresh, static constructors do not change the draws of their own step either.
        var draw = Process.IsLoadedAfresh && HookSwitch.Outside(Caller.IsStaticConstructor) ? --_constructorDraws : _inStep.Draws++;
        var dice = new Dice(Dice.Scramble(~_seed) + ((ulong)_inStep.Step << 24) + (ulong)draw);
        foreach (ref var one in bytes)
        {
            one = (byte)dice.Next();
        }
    }

    private void Arm(TimeSpan delay, SimulatedProcess owner, object work)
    {
        if (!Process.IsDead)
        {
            var ticket = Trail?.Issue(work);
            Limits?.Set(delay, work is Alarm { Repeats: false } alarm ? () => alarm.IsOff : null, ticket!);
            _timers.Enqueue(new(owner, work, Ticket: ticket, Cause: Cause), (_now + delay.Ticks, _order++));
        }
    }
}
