using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>Unwinds a thread whose process has ended.</summary>
internal sealed class ProcessEnded() : Exception("The simulated process has ended.");

/// <summary>A simulated process. Work belongs to the process whose work queued it, and dies or pauses with it.</summary>
internal sealed class SimulatedProcess(World world, string name)
{
    public const int Killed = 137;
    public const int Aborted = 134;

    private (long Since, long Offset, long DriftPerSecond) _skew;

    /// <summary>Raised in the middle of a step, with the exit code and any uncaught exception.</summary>
    public event Action<int, Exception?>? Ended;

    public string Name => name;

    /// <summary>What a sentence for the user calls it.</summary>
    public string Title { get => field ?? name; init; }

    /// <summary>After the run every process is dead, so nothing is recorded while its threads unwind.</summary>
    public bool IsDead { get => field || world.IsOver; private set; }

    /// <summary>The work that became ready during a pause; null while it runs.</summary>
    public List<object>? Held { get; private set; }

    /// <summary>Its environment variables, which override those of the real process. A null value unsets one.</summary>
    public Dictionary<string, string?> Variables { get; } = [];

    /// <summary>Gets each line of its standard output and error.</summary>
    public Action<string>? Print { get; set; }

    /// <summary>May return another stream for an assembly's resource.</summary>
    public Func<Assembly, string, Stream, Stream?>? ReadResource { get; set; }

    /// <summary>Where its code finds an assembly by name; null for the lab's own process.</summary>
    public System.Runtime.Loader.AssemblyLoadContext? Assemblies { get; set; }

    /// <summary>State that belongs to this simulated process. A static field would be shared by all of them.</summary>
    public object? LocalState { get; set; }

    /// <summary>What its wall clock shows at a virtual time, both in ticks.</summary>
    public long Clock(long now) =>
        now + _skew.Offset + (long)((Int128)(now - _skew.Since) * _skew.DriftPerSecond / TimeSpan.TicksPerSecond);

    public void Skew(TimeSpan offset, TimeSpan driftPerSecond) => _skew = (world.Now.Ticks, offset.Ticks, driftPerSecond.Ticks);

    public void Pause() => Held ??= [];

    public void Resume()
    {
        var held = Held ?? [];
        Held = null;
        foreach (var work in held)
        {
            world.Post(this, work);
        }
    }

    /// <returns>An exception for the process's own code to throw, so that it goes no further.</returns>
    public ProcessEnded Exit(int code, Exception? uncaught = null)
    {
        if (!IsDead)
        {
            IsDead = true;
            Resume();
            world.As(world.Driver, () => Ended?.Invoke(code, uncaught));
        }

        return new ProcessEnded();
    }
}
