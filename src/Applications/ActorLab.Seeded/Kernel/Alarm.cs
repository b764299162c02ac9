namespace ActorLab.Seeded;

/// <summary>Work that waits for a time, and may be called off until then.</summary>
internal abstract class Alarm : IThreadPoolWorkItem
{
    public abstract bool IsOff { get; }

    /// <summary>Whether it sets itself again.</summary>
    public virtual bool Repeats => false;

    public abstract void Execute();
}
