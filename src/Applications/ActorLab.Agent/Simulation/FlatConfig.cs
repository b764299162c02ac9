using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorLab.Agent;

/// <summary>
/// The same settings without their chain of fallbacks. Akka merges that chain anew for every section that it reads, which would take a
/// quarter of a run's time.
/// </summary>
public sealed class FlatConfig(Config merged) : Config(new HoconRoot(merged.Root))
{
    public override Config WithFallback(Config fallback) => new FlatConfig(base.WithFallback(fallback));
}
