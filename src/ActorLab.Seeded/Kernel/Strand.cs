namespace ActorLab.Seeded;

/// <summary>
/// A real thread of a run. Only one goes at a time, and hands the turn to the next itself, so the operating system decides nothing.
/// A run has one for each blocked wait, and one that takes steps.
/// </summary>
internal sealed class Strand
{
    private const int StackBytes = 8 << 20;

    private readonly object _gate = new();
    private readonly Thread _thread;
    private bool _hasTurn;

    /// <summary>The lock that it was last asked about. The answer is null until it is given, and is good until its next turn.</summary>
    private (object? Lock, bool? IsHeld) _asked;

    /// <param name="body">Runs when the strand first gets the turn.</param>
    public Strand(Action<Strand> body) => _thread = new Thread(
        () =>
        {
            AwaitTurn();
            HookSwitch.IsOn = true;
            body(this);
            HookSwitch.IsOn = false;
        },
        StackBytes)
    { IsBackground = true, Name = "simulation" };

    public void GiveTurn()
    {
        using var outside = new HookSwitch.Off();
        lock (_gate)
        {
            _hasTurn = true;
            Monitor.Pulse(_gate);
        }

        if (_thread.ThreadState.HasFlag(ThreadState.Unstarted))
        {
            _thread.UnsafeStart();
        }
    }

    /// <summary>Blocks the strand's own thread until its turn, and answers <see cref="Holds"/> meanwhile.</summary>
    public void AwaitTurn()
    {
        using var outside = new HookSwitch.Off();
        lock (_gate)
        {
            while (!_hasTurn)
            {
                if (_asked is ({ } gate, null))
                {
                    _asked.IsHeld = Monitor.IsEntered(gate) || gate is Lock { IsHeldByCurrentThread: true };
                    Monitor.Pulse(_gate);
                }

                Monitor.Wait(_gate);
            }

            _hasTurn = false;
            _asked = default;
        }
    }

    /// <summary>Asks a strand that awaits its turn, because .NET tells only a thread itself which locks it has.</summary>
    /// <param name="gate">A monitor or a <see cref="Lock"/>.</param>
    public bool Holds(object gate)
    {
        using var outside = new HookSwitch.Off();
        lock (_gate)
        {
            if (_asked.Lock != gate)
            {
                _asked = (gate, null);
            }

            while (_asked.IsHeld is null)
            {
                Monitor.Pulse(_gate);
                Monitor.Wait(_gate);
            }

            return _asked.IsHeld.Value;
        }
    }
}
