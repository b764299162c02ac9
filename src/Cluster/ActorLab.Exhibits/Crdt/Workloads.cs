using ActorLab.Cluster;
using ActorLab.Cluster.Crdt;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits;

/// <summary>The workload of a scenario on the cluster, and the judges of its history.</summary>
public static class Workloads
{
    /// <param name="form">What the nodes run.</param>
    /// <param name="scenario">As it was built.</param>
    /// <param name="plan">As it was started.</param>
    /// <param name="nodes">All of the lab.</param>
    public static (IWorkload Workload, Seq<JudgeOfRun> Judges) Of(ScenarioEntry form, Scenario scenario, ScenarioPlan plan, Set<NodeId> nodes)
    {
        if (IsReplicator(form))
        {
            return (new CrdtWorkload(nodes, $"test-{TraceRing.Now}"), CrdtWorkload.Judges);
        }

        var load = new ScenarioLoad(form, scenario, plan.Parameters);
        return (new RoleWorkload(plan.Name, load), HistoryJudge.Of(load.Guarantee) is { } judge
            ? [(history, stopped) => RunFinding.Of(judge.Property.Name, judge.Examine(history, stopped))]
            : []);
    }

    public static bool IsReplicator(ScenarioEntry form) => form is { Name: CrdtScenario.Name, Started: not null };
}
