namespace ActorLab.Seeded;

// A step that blocks keeps its thread, with its stack and its locks, and another thread takes the next steps. When the wait is over,
// going on is a step like any other. So waits end in the order of their causes, and a lock keeps others out.
internal sealed partial class World
{
    /// <summary>How often a dead process's thread may catch <see cref="ProcessEnded"/> and wait again before it is abandoned.</summary>
    private const int MaxUnwinds = 100;

    private readonly List<Blocked> _blocked = [];
    private readonly List<Strand> _strands = [];
    private readonly Stack<Strand> _idle = new();
    private Strand _strand = null!;
    private int _unwinds;

    /// <summary>The threads in <c>Monitor.Wait</c>, oldest first.</summary>
    public List<Sleeper> Sleepers { get; } = [];

    /// <summary>Whether another thread of the run has this monitor or <see cref="Lock"/>.</summary>
    public bool IsHeld(object gate) => _strands.Exists(strand => strand != _strand && strand.Holds(gate));

    /// <summary>Blocks the calling thread, and lets the rest of the world run.</summary>
    /// <param name="isDone">Asked between steps, on any thread of the run, and not again once it has said yes.</param>
    /// <param name="millis">At most this long; -1 for no limit.</param>
    /// <returns>False if the time ran out.</returns>
    /// <exception cref="ProcessEnded">The process or the run has ended meanwhile.</exception>
    public bool Block(Func<bool> isDone, int millis)
    {
        var self = _strand;
        var owner = Process;
        if (owner.IsDead && _unwinds++ < MaxUnwinds)
        {
            throw new ProcessEnded();
        }

        var blocked = new Blocked(self, owner, isDone);
        if (!owner.IsDead)
        {
            _blocked.Add(blocked);
        }

        if (millis >= 0)
        {
            After(TimeSpan.FromMilliseconds(millis), owner, new Timeout(blocked));
        }

        HandOver(self, _idle.TryPop(out var idle) ? idle : new Strand(Drive));
        Process = owner;
        _unwinds = 0;
        return owner.IsDead ? throw new ProcessEnded() : blocked.IsDone;
    }

    private void Drive(Strand self)
    {
        _strand = self;
        _strands.Add(self);
        var thread = Thread.CurrentThread;
        while (Next() is { } work)
        {
            if (work is Blocked blocked)
            {
                _blocked.Remove(blocked);
                _idle.Push(self);
                HandOver(self, blocked.Strand);
            }
            else
            {
                _unwinds = 0;
                Execute(Process, work, thread);
            }
        }

        // Each thread that ends lets the next one unwind.
        _strands.Remove(self);
        if (_blocked is [.., var last])
        {
            _blocked.Remove(last);
            last.Strand.GiveTurn();
        }
        else if (_idle.TryPop(out var idle))
        {
            idle.GiveTurn();
        }
        else
        {
            using var outside = new HookSwitch.Off();
            _finished.Set();
        }
    }

    private void HandOver(Strand self, Strand next)
    {
        next.GiveTurn();
        self.AwaitTurn();
        _strand = self;
    }

    private void WakeBlocked()
    {
        for (var i = 0; i < _blocked.Count; i++)
        {
            if (_blocked[i] is { IsReady: false } blocked && (blocked.Owner.IsDead || blocked.Poll()))
            {
                blocked.IsReady = true;
                _ready.Add((blocked.Owner, blocked));
            }
        }
    }

    private sealed class Blocked(Strand strand, SimulatedProcess owner, Func<bool> isDone)
    {
        public Strand Strand => strand;

        public SimulatedProcess Owner => owner;

        public bool IsDone { get; private set; }

        public bool IsLate { get; set; }

        public bool IsReady { get; set; }

        public bool Poll()
        {
            IsDone = isDone();
            return IsDone || IsLate;
        }
    }

    private sealed class Timeout(Blocked blocked) : Alarm
    {
        public override bool IsOff => blocked.IsReady;

        public override void Execute() => blocked.IsLate = true;
    }
}
