namespace ActorLab.Seeded;

/// <summary>Work that waits for a time, and may be called off until then.</summary>
public abstract class Alarm : IThreadPoolWorkItem
{
    public abstract bool IsOff { get; }

    /// <summary>Whether it sets itself again.</summary>
    public virtual bool Repeats => false;

    /// <summary>The timer or the scheduled work that it stands for; null for an alarm of the lab's own.</summary>
    public virtual object? Purpose => null;

    public abstract void Execute();
}
