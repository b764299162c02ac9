using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Held time at one moment, for whoever shows it. Times are microseconds since time was taken in hand.</summary>
/// <param name="Now">The scenario's time.</param>
/// <param name="Slow">How many times slower than real time it passes; null while it is paused.</param>
/// <param name="Until">What it will pause at; null for nothing.</param>
/// <param name="Flights">In the order of their arrival.</param>
/// <param name="Timers">The armed ones.</param>
/// <param name="Steps">The last ones, oldest first.</param>
public sealed record TimeState(
    long Now, int? Slow, string? Until, IReadOnlyList<Flight> Flights, IReadOnlyList<ArmedTimer> Timers, IReadOnlyList<SlowStep> Steps)
{
    /// <summary>The number of the last step; 0 before the first.</summary>
    public long LastStep => Steps is [.., var last] ? last.Number : 0;
}

/// <summary>The time of one scenario in the user's hand: paused, slow, or a step at a time. Commands take turns, from any thread.</summary>
public sealed class HeldTime : IDisposable
{
    private const int MaxSteps = 200;

    /// <summary>How soon an operation of a user gets in.</summary>
    private static readonly TimeSpan LookEach = TimeSpan.FromMilliseconds(200);

    /// <summary>A machine that cannot keep the speed makes time slower still. It does not catch up in a burst.</summary>
    private static readonly TimeSpan MaxBacklog = TimeSpan.FromMilliseconds(400);

    private static readonly TimeSpan MaxStepWait = TimeSpan.FromSeconds(3);

    private readonly SemaphoreSlim _turn = new(1), _wake = new(0);
    private readonly Queue<SlowStep> _steps = [];
    private readonly Conductor _conductor;
    private readonly Action<long> _moved;
    private TaskCompletionSource _paused = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TimeGoal? _goal;
    private int? _slow;
    private long _began, _passedAt, _lookedAt, _loadDue;
    private bool _isOver;

    /// <param name="conduct">Makes the conductor, given whom it tells of steps.</param>
    /// <param name="moved">Told the scenario's time after every change.</param>
    public HeldTime(Func<Action<SlowStep>, Conductor> conduct, Action<long> moved) => (_conductor, _moved) = (conduct(Happened), moved);

    public TimeState State { get; private set; } = new(0, null, null, [], [], []);

    /// <summary>The number of the step at which time last reached a goal; 0 before that.</summary>
    public long LastGoal { get; set; }

    /// <summary>Ends when time is paused.</summary>
    public Task Paused => _paused.Task;

    public void Dispose() => _goal?.Reached.TrySetResult(null);

    public Task Begin(long earliest, CancellationToken stopped) => InTurn(
        async () =>
        {
            await _conductor.Begin(earliest, stopped).ConfigureAwait(false);
            _began = _conductor.Now;
        },
        stopped);

    /// <summary>Lets time pass so many times slower than real time, or pauses it for null.</summary>
    public Task<IReadOnlyList<SlowStep>> Play(int? slow, TimeGoal? goal, CancellationToken stopped) => InTurn(
        () =>
        {
            Set(slow, goal);
            return _conductor.Look(CancellationToken.None);
        },
        stopped);

    /// <summary>Lets in users' operations now.</summary>
    public Task<IReadOnlyList<SlowStep>> Look(CancellationToken stopped) => InTurn(() => _conductor.Look(CancellationToken.None), stopped);

    /// <summary>Pauses, and lets the next event happen.</summary>
    /// <exception cref="CommandFailed">Nothing waits, or not for a long time.</exception>
    public Task<IReadOnlyList<SlowStep>> Step(CancellationToken stopped) => InTurn(
        async () =>
        {
            Set(null, null);
            await LookIf(_conductor.Next is null, CancellationToken.None).ConfigureAwait(false);
            var next = _conductor.Next
                ?? throw new CommandFailed(
                    "Nothing waits: no running node has a message in flight or a timer armed. Time is paused: send a command, and step "
                        + "again.");
            await AwaitRealTime(next, stopped).ConfigureAwait(false);
            await _conductor.Take(next, CancellationToken.None).ConfigureAwait(false);
        },
        stopped);

    /// <summary>Delivers, drops or duplicates a message now.</summary>
    /// <exception cref="CommandFailed">That cannot be done to it.</exception>
    public Task<IReadOnlyList<SlowStep>> Do(MoveKind kind, long id, CancellationToken stopped) => InTurn(
        () => _conductor.Table.Flights.FirstOrDefault(flight => flight.Id == id) switch
        {
            null => throw new CommandFailed($"Message {id} is not in flight, or no longer: time show lists those that are."),
            { Message.LostTo: { } why } => throw new CommandFailed($"Message {id} is already lost: {why}."),
            { To: var to } when _conductor.LifeOf(to) != NodeLife.Running =>
                throw new CommandFailed($"Message {id} waits for {to}, which is not running."),
            { IsOnLink: false, To: var to } when kind != MoveKind.Deliver =>
                throw new CommandFailed($"Message {id} stays inside {to}, and only links lose or repeat messages."),
            var flight => _conductor.Do(kind, flight, CancellationToken.None),
        },
        stopped);

    /// <summary>Whether a steady load may send its next command, so that it keeps its rate in the scenario's time.</summary>
    public bool AdmitsLoad(TimeSpan between)
    {
        var (due, state) = (Interlocked.Read(ref _loadDue), State);
        return state.Slow is not null && due <= state.Now
            && Interlocked.CompareExchange(ref _loadDue, state.Now + (long)between.TotalMicroseconds, due) == due;
    }

    /// <summary>Nothing happens after this.</summary>
    /// <returns>The scenario's time.</returns>
    public async Task<long> End()
    {
        await _turn.WaitAsync(CancellationToken.None).ConfigureAwait(false);
        _isOver = true;
        _turn.Release();
        _wake.Release();
        Dispose();
        return _conductor.Now;
    }

    /// <summary>Lets time pass at its speed, until it has ended or <paramref name="goesOn"/> says no.</summary>
    public async Task Run(Func<bool> goesOn, CancellationToken stopped)
    {
        try
        {
            while (goesOn())
            {
                var rest = LookEach;
                await InTurn(async () => rest = await Advance(stopped).ConfigureAwait(false), stopped).ConfigureAwait(false);
                await _wake.WaitAsync(rest, stopped).ConfigureAwait(false);
            }
        }
        catch (CommandFailed) when (_isOver)
        {
            // Time runs by itself again.
        }
    }

    /// <returns>How long nothing is due.</returns>
    private async Task<TimeSpan> Advance(CancellationToken stopped)
    {
        await LookIf(false, stopped).ConfigureAwait(false);
        if (_slow is not { } slow)
        {
            return LookEach;
        }

        var real = Stopwatch.GetTimestamp();
        var owed = TimeSpan.FromTicks(Math.Min(Stopwatch.GetElapsedTime(_passedAt, real).Ticks, MaxBacklog.Ticks));
        var next = _conductor.Next;
        var toNext = next is null ? TimeSpan.FromDays(1) : TimeSpan.FromMicroseconds(Math.Max(0, next.Due - _conductor.Now)) * slow;
        if (toNext > owed)
        {
            _conductor.PassTo(_conductor.Now + (long)(owed / slow).TotalMicroseconds);
            _passedAt = real;
            return TimeSpan.FromMilliseconds(Math.Ceiling(Math.Min((toNext - owed).TotalMilliseconds, LookEach.TotalMilliseconds)));
        }

        _passedAt = real - (long)((owed - toNext).TotalSeconds * Stopwatch.Frequency);
        await _conductor.Take(next!, stopped).ConfigureAwait(false);
        return TimeSpan.Zero;
    }

    /// <summary>Held time never overtakes real time: a scenario that is restarted reads the real clock, and would see it go back.</summary>
    private static Task AwaitRealTime(NextEvent next, CancellationToken stopped) =>
        TimeSpan.FromMicroseconds(Math.Max(0, next.Due - TraceRing.Now)) is var wait && wait <= MaxStepWait
            ? Task.Delay(wait, stopped)
            : throw new CommandFailed(
                $"Nothing happens for the next {wait.TotalSeconds:0} s, and a step does not outrun real time. "
                + "Send a command first, or let time run.");

    private async Task LookIf(bool isNeeded, CancellationToken stopped)
    {
        if (isNeeded || Stopwatch.GetElapsedTime(_lookedAt) >= LookEach)
        {
            await _conductor.Look(stopped).ConfigureAwait(false);
            _lookedAt = Stopwatch.GetTimestamp();
        }
    }

    private void Set(int? slow, TimeGoal? goal)
    {
        _goal?.Reached.TrySetResult(null);
        (_slow, _goal, _passedAt) = (slow, goal, Stopwatch.GetTimestamp());
        if (slow is null)
        {
            _paused.TrySetResult();
        }
        else
        {
            _paused = _paused.Task.IsCompleted ? new(TaskCreationOptions.RunContinuationsAsynchronously) : _paused;
            _wake.Release();
        }
    }

    private void Happened(SlowStep step)
    {
        step = step with { At = _began == 0 ? 0 : step.At - _began };
        _steps.Enqueue(step);
        if (_steps.Count > MaxSteps)
        {
            _steps.Dequeue();
        }

        if (_goal is { } goal && goal.IsIt(step))
        {
            LastGoal = step.Number;
            goal.Reached.TrySetResult(step);
            Set(null, null);
        }
    }

    /// <returns>The steps that the work brought about.</returns>
    private async Task<IReadOnlyList<SlowStep>> InTurn(Func<Task> work, CancellationToken stopped)
    {
        await _turn.WaitAsync(stopped).ConfigureAwait(false);
        try
        {
            var last = _steps.LastOrDefault()?.Number ?? 0;
            await (_isOver ? throw new CommandFailed("Time has just been resumed.") : work()).ConfigureAwait(false);
            return [.. _steps.Where(step => step.Number > last)];
        }
        finally
        {
            Publish();
            _turn.Release();
        }
    }

    private void Publish()
    {
        if (!_isOver)
        {
            State = new TimeState(
                _conductor.Now - _began, _slow, _goal?.Name,
                [.. _conductor.Table.Flights.Select(flight => flight with { Left = flight.Left - _began, Due = flight.Due - _began })],
                [.. _conductor.Table.Timers.Select(timer => timer with { Due = timer.Due - _began })],
                [.. _steps]);
            _moved(_conductor.Now);
        }
    }
}
