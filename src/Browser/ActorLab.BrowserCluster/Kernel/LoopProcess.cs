namespace ActorLab.BrowserCluster;

/// <summary>The owner of some of an <see cref="EventLoop"/>'s work. It can be paused and killed, as a real process can.</summary>
public class LoopProcess
{
    /// <summary>The work that has become ready during a pause; null while it runs.</summary>
    public List<object>? Held { get; set; }

    /// <summary>Called whenever the loop turns to this process.</summary>
    public Action? Entered { get; set; }

    /// <summary>The work of a dead process is thrown away.</summary>
    public bool IsDead { get; set; }

    internal PoolStarvation Pool { get; } = new();
}
