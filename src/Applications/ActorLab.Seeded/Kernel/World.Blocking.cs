using System.Diagnostics.CodeAnalysis;

namespace ActorLab.Seeded;

// A step that blocks keeps its thread, with its stack and its locks, and other threads take the next steps. When the wait is over,
// going on is a step like any other. So waits end in the order of their causes, and a lock keeps others out.
public sealed partial class World
{
    /// <summary>A thread that has spun this long in one step, in units of about 10 ns, is waiting for another.</summary>
    private const int FreeSpins = 100_000;

    /// <summary>The threads that wait for a <see cref="Signal"/>, oldest first.</summary>
    private readonly List<Waiter> _waiters = [];

    /// <summary>The threads that wait for something that gives no signal, so they are asked after every step.</summary>
    private readonly List<Waiter> _polled = [];

    /// <summary>The threads whose next or current wait is to throw. A thread of the pool counts once for each process.</summary>
    private readonly List<(Thread Thread, SimulatedProcess Process)> _interrupted = [];

    /// <summary>Blocks the calling thread until one of the subjects is signalled, and lets the rest of the world run.</summary>
    /// <param name="subjects">None, to wait only for the time.</param>
    /// <param name="isDone">Asked at each signal, on any thread of the run, until it says yes. Null takes any signal.</param>
    /// <param name="millis">At most this long; -1 for no limit.</param>
    /// <param name="isInterruptible">Whether <see cref="Interrupt"/> ends it with an exception.</param>
    /// <returns>False if the time ran out.</returns>
    /// <exception cref="ProcessEnded">The run has ended meanwhile.</exception>
    public bool Wait(object[] subjects, Func<bool>? isDone, int millis, bool isInterruptible = false)
    {
        var waiter = new Waiter(this, _strand, Process, subjects, isDone);
        var list = subjects.Length == 0 ? null : _waiters;
        return isInterruptible ? BlockInterruptibly(waiter, list, millis) : Block(waiter, list, millis);
    }

    /// <summary>Like <see cref="Wait"/>, for a lock, whose release nothing signals.</summary>
    /// <param name="gate">A monitor, a <see cref="Lock"/> or a <see cref="SimulatedMutex"/>.</param>
    /// <param name="isDone">Asked after every step.</param>
    /// <param name="millis">At most this long; -1 for no limit.</param>
    public bool Poll(object gate, Func<bool> isDone, int millis) =>
        BlockInterruptibly(new Waiter(this, _strand, Process, [gate], isDone), _polled, millis);

    /// <summary>Makes the wait of one of the calling process's threads throw, or else its next one.</summary>
    public void Interrupt(Thread thread)
    {
        if (!_interrupted.Contains((thread, Process)))
        {
            _interrupted.Add((thread, Process));
        }

        if (_strands.Find(strand => strand.Thread == thread) is { InterruptibleWait: { } wait } blocked && blocked.Owner == Process)
        {
            wait.Happen();
        }
    }

    public void ThrowIfInterrupted()
    {
        if (_interrupted.Count > 0 && _interrupted.Remove((Thread.CurrentThread, Process)))
        {
            throw new ThreadInterruptedException();
        }
    }

    public void Sleep(int millis) => Wait([], null, millis);

    /// <summary>Counts a sign that the calling thread is busy waiting. After many in one step, the others get a turn.</summary>
    /// <param name="weight">Its share of <see cref="FreeSpins"/>.</param>
    public void Spin(int weight)
    {
        _inStep.Spins += weight;
        if (_inStep.Spins > FreeSpins)
        {
            Sleep(1);
        }
    }

    /// <summary>The calling thread goes no further, because its process has ended.</summary>
    [DoesNotReturn]
    public void Halt()
    {
        Sleep(Timeout.Infinite);
        throw new ProcessEnded();
    }

    /// <summary>Wakes the threads that wait for this subject and are done, oldest first.</summary>
    public void Signal(object subject, int maxWoken = int.MaxValue)
    {
        for (var i = 0; i < _waiters.Count && maxWoken > 0; i++)
        {
            if (_waiters[i].WaitsFor(subject) && _waiters[i].TryWake())
            {
                _waiters.RemoveAt(i--);
                maxWoken--;
            }
        }
    }

    /// <summary>Whether another thread of the run has this monitor or <see cref="Lock"/>.</summary>
    public bool IsHeld(object gate) => _strands.Exists(strand => strand != _strand && strand.Holds(gate));

    /// <summary>Whether the calling thread has it. One of a dead process gives it up when another thread asks for it.</summary>
    public bool IsHeldHere(object gate) => _strand.Owner?.IsDead != true && Strand.IsEntered(gate);

    private bool BlockInterruptibly(Waiter waiter, List<Waiter>? list, int millis)
    {
        ThrowIfInterrupted();
        waiter.Strand.InterruptibleWait = waiter;
        var isDone = Block(waiter, list, millis);
        waiter.Strand.InterruptibleWait = null;
        if (!isDone)
        {
            ThrowIfInterrupted();
        }

        return isDone;
    }

    private bool Block(Waiter waiter, List<Waiter>? list, int millis)
    {
        var self = _strand;
        var cause = Cause;
        if (_isOver)
        {
            Unwind(self);
        }

        waiter.Ticket = Trail?.Resume(isSwitch: list is null && millis == 0);
        Limits?.Set(TimeSpan.FromMilliseconds(millis), waiter.HasCome, waiter.Ticket!);
        if (!waiter.Owner.IsDead)
        {
            list?.Add(waiter);
        }

        if (millis >= 0)
        {
            Schedule(TimeSpan.FromMilliseconds(millis), waiter);
        }

        // The thread picks the next step itself. Going through a thread of the pool would double the switches.
        self.Owner = waiter.Owner;
        var ofPool = self.IsOfPool && millis != 0 ? 1 : 0;
        waiter.Owner.BlockedInPool += ofPool;
        if (ofPool > 0)
        {
            StarvationCheck.AfterBlocking(this, waiter.Owner);
        }

        if (Next() is { } work && work != waiter)
        {
            PassOn(work);
            AwaitTurn(self);
        }

        waiter.Owner.BlockedInPool -= ofPool;
        Process = waiter.Owner;
        Cause = cause;
        return _isOver ? throw new ProcessEnded() : waiter.IsDone;
    }

    private void WakePolled()
    {
        for (var i = 0; i < _polled.Count; i++)
        {
            if (_polled[i].TryWake())
            {
                _polled.RemoveAt(i--);
            }
        }
    }

    /// <summary>A blocked thread. As an event, it is its own time limit.</summary>
    private sealed class Waiter(World world, Strand strand, SimulatedProcess owner, object[] subjects, Func<bool>? isDone)
        : IKernelEvent, IBlockedThread
    {
        private bool _isAwake;

        public Strand Strand => strand;

        public SimulatedProcess Owner => owner;

        public object[] Subjects => subjects;

        public bool IsDone { get; private set; }

        public Ticket? Ticket { get; set; }

        public bool HasCome() => IsDone;

        public bool WaitsFor(object subject)
        {
            foreach (var one in subjects)
            {
                if (ReferenceEquals(one, subject))
                {
                    return true;
                }
            }

            return false;
        }

        public bool TryWake()
        {
            IsDone = !owner.IsDead && (isDone is null || isDone());
            if (IsDone)
            {
                Wake();
            }

            return IsDone;
        }

        public void Happen()
        {
            if (!_isAwake)
            {
                world._waiters.Remove(this);
                world._polled.Remove(this);
                world.Limits?.RunsOut(Ticket!);
                Wake();
            }
        }

        private void Wake()
        {
            _isAwake = true;
            world._ready.Add(new(owner, this, Ticket: Ticket));
        }
    }
}
