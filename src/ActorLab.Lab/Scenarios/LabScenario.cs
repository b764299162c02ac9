using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A scenario as the console and HTTP of the lab offer it.</summary>
public sealed record LabScenario : ScenarioEntry
{
    public LabScenario(ClusterForm form)
        : base(form as ScenarioEntry ?? new ScenarioEntry(form))
    {
        var own = MapRoutes;
        MapRoutes = (routes, node) =>
        {
            own?.Invoke(routes, node);
            FormRoutes.Map(routes, node, this);
        };
    }
}
