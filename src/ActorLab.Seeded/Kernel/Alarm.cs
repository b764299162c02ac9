namespace ActorLab.Seeded;

/// <summary>Work that waits for a time, and may be called off until then.</summary>
internal abstract class Alarm : IThreadPoolWorkItem
{
    public abstract bool IsOff { get; }

    public abstract void Execute();
}
