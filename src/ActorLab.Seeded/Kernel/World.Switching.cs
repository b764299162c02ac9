namespace ActorLab.Seeded;

// What a scheduler may do beyond choosing: take the turn from a thread that could go on, and hold work back.
internal sealed partial class World
{
    /// <summary>A timer that only ticks takes fewer steps than this.</summary>
    private const int IdleSteps = 3;

    /// <summary>Null between two steps.</summary>
    private SimulatedProcess? _stepOwner;

    /// <summary>Whether more is going on than a timer that ticks.</summary>
    public bool IsBusy => Log.Count - _restedAt >= IdleSteps;

    /// <summary>The calling thread is where a real one could be interrupted, so other work may run before it goes on.</summary>
    /// <param name="place">Tells this place in the code from others.</param>
    public void MayPreempt(int place)
    {
        // .NET would block another thread that needs the type of a static constructor, and no hook sees that.
        if (Scheduler.Preempts(place) && Process == _stepOwner && !Process.IsDead && !HookSwitch.Outside(Caller.IsStaticConstructor))
        {
            Sleep(0);
        }
    }

    private sealed class Stalled(World world, ReadyWork work) : IKernelEvent
    {
        public void Happen() => world._ready.Add(work);
    }
}
