namespace ActorLab.Seeded;

/// <summary>A thread that a program has started.</summary>
public sealed class ProgramThread(Thread thread, SimulatedProcess owner)
{
    public Thread Thread => thread;

    public SimulatedProcess Owner => owner;

    public bool HasEnded { get => field || owner.IsDead; set; }
}

// The threads of a run. Those of a killed process stay where they are until the run is over, so that none of their code runs while
// anybody could notice. Then all unwind, one after the other.
public sealed partial class World
{
    private const int StackBytes = 8 << 20;

    /// <summary>How often a thread may catch <see cref="ProcessEnded"/> and wait again before it is abandoned.</summary>
    private const int MaxUnwinds = 20;

    private readonly List<Strand> _strands = [];
    private readonly OrderedDictionary<Thread, ProgramThread> _threads = [];
    private readonly List<Strand> _pool = [];
    private readonly Stack<Strand> _idle = new();
    private Strand _strand = null!;
    private object? _passed;
    private int _unwinds;

    /// <summary>How many threads of this real process would not unwind, and so wait for good.</summary>
    public static int AbandonedThreads { get; private set; }

    /// <returns>Null for a thread that no program has started in this run.</returns>
    public ProgramThread? Find(Thread thread) => _threads.GetValueOrDefault(thread);

    /// <summary>Makes a program's own thread part of the run. Its first turn is a step like any other.</summary>
    /// <returns>What the real thread must run in the place of the body.</returns>
    public ThreadStart Adopt(Thread thread, Action body)
    {
        var own = _threads[thread] = new ProgramThread(thread, Process);
        var strand = new Strand(thread) { Owner = Process };
        _strands.Add(strand);
        Post(Process, new Waiter(this, strand, Process, [], null));
        return () => Live(strand, () =>
        {
            if (!_isOver)
            {
                Execute(own.Owner, body, thread);
                own.HasEnded = true;
                Signal(own);
            }
        });
    }

    /// <summary>Blocks until the calling process has no foreground thread left, as .NET does after <c>Main</c>.</summary>
    public void JoinForegroundThreads()
    {
        while (_threads.Values.FirstOrDefault(one => one.Owner == Process && !one.HasEnded && !one.Thread.IsBackground) is { } running)
        {
            Wait([running], null, Timeout.Infinite);
        }
    }

    /// <summary>Later work gets new threads, so that a new process does not find what .NET keeps for the threads of another.</summary>
    public void RenewPool()
    {
        _pool.Clear();
        _idle.Clear();
    }

    private Strand NewPoolStrand(Action? first = null)
    {
        using var outside = new HookSwitch.Off();
        Strand strand = null!;
        var thread = new Thread(
            () =>
            {
                first?.Invoke();
                Live(strand, () => Drive(strand));
            },
            StackBytes)
        { IsBackground = true, Name = "simulation" };
        strand = new Strand(thread) { IsOfPool = true };
        _strands.Add(strand);
        _pool.Add(strand);
        thread.UnsafeStart();
        return strand;
    }

    private void Live(Strand self, Action body)
    {
        AwaitTurn(self);
        HookSwitch.IsOn = true;
        body();
        Leave(self);
    }

    /// <summary>The life of a thread of the pool.</summary>
    private void Drive(Strand self)
    {
        while (!_isOver && _pool.Contains(self) && (_passed ?? Next()) is { } work)
        {
            _passed = null;
            if (work is Waiter)
            {
                self.Owner = null;
                _idle.Push(self);
                PassOn(work);
                AwaitTurn(self);
            }
            else
            {
                Execute(Process, work, self.Thread);
                DotNetInternals.ResetThreadPoolThread(null, self.Thread);
            }
        }
    }

    /// <summary>Gives the turn to the thread that this work needs.</summary>
    private void PassOn(object work)
    {
        if (work is Waiter waiter)
        {
            waiter.Strand.GiveTurn();
            return;
        }

        _passed = work;
        (_idle.TryPop(out var idle) ? idle : NewPoolStrand()).GiveTurn();
    }

    private void AwaitTurn(Strand self)
    {
        self.AwaitTurn();
        _strand = self;
        Process.Statics.Enter(); // another thread has picked this step
        _unwinds = 0;
    }

    /// <summary>The calling thread takes no further part, and gives the turn away.</summary>
    private void Leave(Strand self)
    {
        _strands.Remove(self);
        _pool.Remove(self);
        if (Next() is { } work)
        {
            HookSwitch.IsOn = false;
            PassOn(work);
            return;
        }

        HookSwitch.IsOn = false;
        if (_strands is [.., var last])
        {
            last.GiveTurn();
        }
        else
        {
            _finished.Set();
        }
    }

    [System.Diagnostics.CodeAnalysis.DoesNotReturn]
    private void Unwind(Strand self)
    {
        if (_unwinds++ == MaxUnwinds)
        {
            AbandonedThreads++;
            Leave(self);
            Thread.Sleep(Timeout.Infinite);
        }

        throw new ProcessEnded();
    }

    private static void Execute(SimulatedProcess owner, object work, Thread thread)
    {
        try
        {
            if (work is Action action)
            {
                action();
            }
            else
            {
                DotNetInternals.DispatchWorkItem(null, work, thread);
            }
        }
        catch (Exception e) when (owner.Abort(e))
        {
            // As in a real process, the filter has ended it before any finally block ran.
        }
    }
}
