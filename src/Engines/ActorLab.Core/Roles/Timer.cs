using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// A timer that a role can start and cancel. Timers are identified by name, so starting one that is already armed restarts it. The cluster
/// and the simulator draw the delay uniformly from <see cref="Earliest"/> to <see cref="Latest"/>; the model checker lets an armed timer
/// expire at any time.
/// </summary>
[MemoryPackable]
public sealed partial record Timer(string Name, TimeSpan Earliest, TimeSpan Latest)
{
    public static Timer Fixed(string name, TimeSpan wait) => new(name, wait, wait);

    public static Timer Between(string name, TimeSpan earliest, TimeSpan latest) => new(name, earliest, latest);

    public override string ToString() => Name;
}
