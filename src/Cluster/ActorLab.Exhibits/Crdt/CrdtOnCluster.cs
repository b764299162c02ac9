using ActorLab.Core;

namespace ActorLab.Cluster.Crdt;

/// <summary>Akka's own replicator on each node.</summary>
internal static class CrdtOnCluster
{
    public static ClusterForm Form { get; } = new ScenarioEntry(new ClusterForm(
        CrdtScenario.Name,
        "Conflict-free replicated data types, by Akka's distributed data.",
        request => request.Parameters.IsEmpty
            ? new Scenario { Name = CrdtScenario.Name, Placements = [] }
            : throw new FormatException($"{CrdtScenario.Name} has no parameters here: it is Akka's replicator. lab check {CrdtScenario.Name} has some."))
    {
        IsDurable = false,
        Live = CrdtLive.Form,
        Test = new TestForm
        {
            Promise = "Its replicas converge after any pauses and partitions. They are only in memory, so a crash may lose what was acknowledged.",

            // Rules for messages strike those of roles, and the replicator has none.
            Within = faults => faults with { CrashEvery = default, SlowEvery = default, Messages = MessageFaults.None },
        },
        FirstCommand = "crdt counter add likes 1",
    })
    {
        // From the start: a replicator that nobody has asked yet would neither hear gossip nor confirm a write.
        Started = system => CrdtReplicator.Of(system).Start(),
        Stopped = (system, limit) => CrdtReplicator.Of(system).Stop(limit),
        ReadRows = CrdtLive.Rows,
        OwnActor = new OwnActor("replicator", "Replicator", system => CrdtReplicator.Of(system).Running),
        MapRoutes = CrdtApi.Map,
        Commands = CrdtCommands.Commands,
    };
}
