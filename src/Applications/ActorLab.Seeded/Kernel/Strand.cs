namespace ActorLab.Seeded;

/// <summary>
/// A real thread of a run: one that a program started, or one of the pool. Only one goes at a time, and hands the turn to the next
/// itself, so the operating system decides nothing.
/// </summary>
internal sealed class Strand(Thread thread)
{
    private static readonly Baton Answered = new();

    private readonly Baton _turn = new();
    private Action? _question;

    /// <summary>The lock that it was last asked about. The answer is good until its next turn.</summary>
    private (object? Lock, bool IsHeld) _asked;

    public Thread Thread => thread;

    public bool IsOfPool { get; init; }

    /// <summary>The process in whose code it waits; null while it is idle in the pool.</summary>
    public SimulatedProcess? Owner { get; set; }

    /// <summary>Ends its wait, as the time limit would. Null unless it is in one that can be interrupted.</summary>
    public IKernelEvent? InterruptibleWait { get; set; }

    /// <summary>Whether the calling thread has this monitor or <see cref="Lock"/>.</summary>
    public static bool IsEntered(object gate) => Monitor.IsEntered(gate) || gate is Lock { IsHeldByCurrentThread: true };

    public void GiveTurn() => _turn.Pass();

    /// <summary>Blocks the strand's own thread until its turn, and answers questions meanwhile.</summary>
    public void AwaitTurn()
    {
        for (_turn.Await(); _question is { } question; _turn.Await())
        {
            using var outside = new HookSwitch.Off();
            _question = null;
            question();
            Answered.Pass();
        }

        _asked = default;
    }

    /// <summary>Has a strand that awaits its turn work something out. .NET tells only a thread itself its locks and its stack.</summary>
    public T Ask<T>(Func<T> question)
    {
        var answer = default(T)!;
        _question = () => answer = question();
        _turn.Pass();
        Answered.Await();
        return answer;
    }

    /// <summary>
    /// The thread of a dead process gives the lock up when it is asked, because a real one would have died with its locks.
    /// </summary>
    /// <param name="gate">A monitor or a <see cref="Lock"/>.</param>
    public bool Holds(object gate)
    {
        if (Owner is null)
        {
            return false;
        }

        if (Owner.IsDead)
        {
            return Ask(() => Release(gate));
        }

        if (_asked.Lock != gate)
        {
            _asked = (gate, Ask(() => IsEntered(gate)));
        }

        return _asked.IsHeld;
    }

    private static bool Release(object gate)
    {
        while (Monitor.IsEntered(gate))
        {
            Monitor.Exit(gate);
        }

        while (gate is Lock { IsHeldByCurrentThread: true } held)
        {
            held.Exit();
        }

        return false;
    }
}
