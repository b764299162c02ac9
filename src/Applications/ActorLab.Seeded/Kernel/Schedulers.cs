using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>
/// <see cref="Strategy.Priorities"/>. The paper spreads its change points over a run of known length. Here each seed picks their mean
/// distance, because a run may have a hundred steps or a million.
/// </summary>
internal class PriorityScheduler(World world, long seed, TimeSpan maxStall) : Scheduler(world, seed, maxStall)
{
    /// <summary>All priorities are drawn anew after this many choices, so a loop that polls cannot keep the others out for good.</summary>
    private const int MaxChoices = 4_000;

    private readonly Dictionary<object, long> _priorities = new(ReferenceEqualityComparer.Instance);
    private readonly int _changeEvery = 8 << (int)world.DiceFor(DiceStream.StrategyParameter).Below(8);
    private long _lowest;
    private long _choices;

    public override int Choose(List<ReadyWork> ready)
    {
        if (ready.Count == 1)
        {
            return 0;
        }

        if (++_choices % MaxChoices == 0)
        {
            _priorities.Clear();
        }

        var best = 0;
        for (var place = 1; place < ready.Count; place++)
        {
            best = PriorityOf(ready[place]) > PriorityOf(ready[best]) ? place : best;
        }

        if (Dice.Below(_changeEvery) == 0)
        {
            _priorities[ready[best].Lane] = --_lowest;
        }

        return best;
    }

    private long PriorityOf(ReadyWork work)
    {
        ref var priority = ref CollectionsMarshal.GetValueRefOrAddDefault(_priorities, work.Lane, out var isKnown);
        return priority = isKnown ? priority : Dice.Below(long.MaxValue);
    }
}

/// <summary><see cref="Strategy.Stalls"/>.</summary>
internal sealed class StallingScheduler(World world, long seed, TimeSpan maxStall) : Scheduler(world, seed, maxStall)
{
    private const int MaxStepMicros = 50;

    private readonly int _stallEvery = 2 << (int)world.DiceFor(DiceStream.StrategyParameter).Below(5);

    public override long StepTicks => (1 + Dice.Below(MaxStall > TimeSpan.Zero ? MaxStepMicros : 1)) * TimeSpan.TicksPerMicrosecond;

    public override TimeSpan StallOf(ReadyWork chosen) =>
        (chosen.IsUsers || World.IsBusy) && Dice.Below(chosen.IsUsers ? _stallEvery : 16 * _stallEvery) == 0 ? DrawStall() : TimeSpan.Zero;
}

/// <summary><see cref="Strategy.Starve"/>. The victim goes only when nothing else can, and gets all stalls.</summary>
internal sealed class StarvingScheduler(World world, long seed, TimeSpan maxStall) : Scheduler(world, seed, maxStall)
{
    private const int VictimEvery = 32;
    private const int UsersVictimEvery = 4;

    /// <summary>The victim is passed over at most this often in a row, because the others may be polling for it.</summary>
    private const int MaxPassedOver = 1_000;

    private static readonly TimeSpan MaxStarvation = TimeSpan.FromSeconds(20);

    private readonly Victims _kind = (Victims)world.DiceFor(DiceStream.StrategyParameter).Below(3);
    private object? _victim;
    private TimeSpan _starvedUntil;
    private TimeSpan _stalledUntil;
    private int _passedOver;

    private enum Victims
    {
        Mailbox,
        Node,
        Link,
    }

    public override int Choose(List<ReadyWork> ready)
    {
        var first = base.Choose(ready);
        if (_kind != Victims.Link && (ready[first].IsUsers || World.IsBusy) && ready[first].Owner != World.Driver)
        {
            Consider(SubjectOf(ready[first]), ready[first].IsUsers ? UsersVictimEvery : VictimEvery);
        }

        for (var tried = 0; tried < ready.Count && _passedOver < MaxPassedOver; tried++, _passedOver++)
        {
            var place = (first + tried) % ready.Count;
            if (SubjectOf(ready[place]) != _victim)
            {
                return place;
            }
        }

        _passedOver = 0;
        return first;
    }

    public override TimeSpan StallOf(ReadyWork chosen)
    {
        if (SubjectOf(chosen) != _victim)
        {
            return TimeSpan.Zero;
        }

        _stalledUntil = World.Now < _stalledUntil ? _stalledUntil : World.Now + DrawStall();
        return _stalledUntil - World.Now;
    }

    public override TimeSpan LagOf(string from, string to)
    {
        if (_kind != Victims.Link)
        {
            return TimeSpan.Zero;
        }

        Consider((from, to), VictimEvery);
        return (from, to).Equals(_victim) ? Dice.UpTo(MaxStall) : TimeSpan.Zero;
    }

    private object SubjectOf(ReadyWork work) => _kind == Victims.Node ? work.Owner : work.Lane;

    private void Consider(object subject, int every)
    {
        if (World.Now >= _starvedUntil && Dice.Below(every) == 0)
        {
            _victim = subject;
            _starvedUntil = World.Now + Dice.UpTo(MaxStarvation);
        }
    }
}

/// <summary><see cref="Strategy.Threads"/>. A pool whose threads are all blocked gets another one after a stall.</summary>
internal sealed class ThreadScheduler(World world, long seed, TimeSpan maxStall) : PriorityScheduler(world, seed, maxStall)
{
    private readonly ulong _switchEvery = 2UL << (int)world.DiceFor(DiceStream.ThreadSwitchRate).Below(6);
    private readonly ulong _salt = world.DiceFor(DiceStream.ThreadSwitchPlaces).Next();
    private readonly int _poolSize = 1 + (int)world.DiceFor(DiceStream.ThreadPoolSize).Below(2);
    private (SimulatedProcess? Process, TimeSpan Until) _exhausted;

    /// <summary>No dice are drawn, so a lock that only the first run of a worker takes does not shift the later choices.</summary>
    public override bool Preempts(int place) => Dice.Scramble(_salt + ((ulong)World.Log.Count << 24) + (ulong)place) % _switchEvery == 0;

    public override TimeSpan StallOf(ReadyWork chosen)
    {
        // Main and a test method wait on a thread of the simulation's pool, and on none of .NET's.
        if (chosen.Work is IBlockedThread || chosen.Owner.BlockedInPool - 1 < _poolSize)
        {
            return TimeSpan.Zero;
        }

        _exhausted = World.Now < _exhausted.Until ? _exhausted : (chosen.Owner, World.Now + DrawStall());
        return _exhausted.Process == chosen.Owner ? _exhausted.Until - World.Now : TimeSpan.Zero;
    }
}
