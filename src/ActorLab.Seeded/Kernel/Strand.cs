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

    /// <param name="body">Runs when the strand first gets the turn.</param>
    public Strand(Action<Strand> body) => _thread = new Thread(
        () =>
        {
            AwaitTurn();
            Hooks.IsOn = true;
            body(this);
            Hooks.IsOn = false;
        },
        StackBytes)
    { IsBackground = true, Name = "simulation" };

    public void GiveTurn()
    {
        using var outside = new Hooks.Off();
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

    /// <summary>On the strand's own thread.</summary>
    public void AwaitTurn()
    {
        using var outside = new Hooks.Off();
        lock (_gate)
        {
            while (!_hasTurn)
            {
                Monitor.Wait(_gate);
            }

            _hasTurn = false;
        }
    }
}
