namespace ActorLab.Seeded;

/// <summary>A thread in <c>Monitor.Wait</c>.</summary>
internal sealed class Sleeper(object gate)
{
    public object Gate => gate;

    public bool IsPulsed { get; set; }
}
