namespace ActorLab.Seeded;

// What a scheduler may do beyond choosing: take the turn from a thread that could go on, and hold work back.
public sealed partial class World
{
    /// <summary>The places for <see cref="MayPreempt"/> that are not in the user's code: see <see cref="SchedulingPoint"/>.</summary>
    public const int AfterSend = 0, BeforeAnswer = -1;

    /// <summary>A timer that only ticks takes fewer steps than this.</summary>
    private const int IdleSteps = 3;

    /// <summary>With a trail, the choice is among this many of the oldest, so a step costs no more when thousands are ready.</summary>
    private const int MaxChoices = 100;

    /// <summary>With a trail: the ready work beyond <see cref="MaxChoices"/>, oldest first.</summary>
    private readonly Queue<ReadyWork> _backlog = new();

    /// <summary>How much of the ready work is older than the backlog. The rest has come during the last step.</summary>
    private int _beforeBacklog;

    /// <summary>Null between two steps.</summary>
    private SimulatedProcess? _stepOwner;

    /// <summary>Whether more is going on than a timer that ticks.</summary>
    public bool IsBusy => Log.Count - _restedAt >= IdleSteps;

    /// <summary>The calling thread is where a real one could be interrupted, so other work may run before it goes on.</summary>
    /// <param name="place">Tells this place in the code from others.</param>
    public void MayPreempt(int place)
    {
        if (Process != _stepOwner || Process.IsDead)
        {
            return;
        }

        // .NET would block another thread that needs the type of a static constructor, and no hook sees that.
        var losesTurn = Scheduler.Preempts(place) && !HookSwitch.Outside(Caller.IsStaticConstructor);
        Trail?.Passes(place, losesTurn);
        if (losesTurn)
        {
            Sleep(0);
        }
    }

    private ReadyWork TakeAny()
    {
        var place = Scheduler.Choose(_ready);
        var chosen = _ready[place];
        _ready[place] = _ready[^1];
        _ready.RemoveAt(_ready.Count - 1);
        return chosen;
    }

    /// <summary>Keeps the work that is ready in first-come order.</summary>
    private ReadyWork TakeInOrder(Trail trail)
    {
        for (var newer = _beforeBacklog; newer < _ready.Count; newer++)
        {
            _backlog.Enqueue(_ready[newer]);
        }

        _ready.RemoveRange(_beforeBacklog, _ready.Count - _beforeBacklog);
        Refill();
        var place = Scheduler.Choose(_ready);
        var chosen = _ready[place];
        trail.Picks(_ready, place);
        _ready.RemoveAt(place);
        Refill();
        return chosen;

        void Refill()
        {
            while (_ready.Count < MaxChoices && _backlog.TryDequeue(out var next))
            {
                _ready.Add(next);
            }

            _beforeBacklog = _ready.Count;
        }
    }

    private sealed class Stalled(World world, ReadyWork work) : IKernelEvent
    {
        public void Happen() => world._ready.Add(work);
    }
}
