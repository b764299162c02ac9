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
        FirstCommand = "crdt counter add likes 1",
    })
    {
        // From the start: a replicator that nobody has asked yet would neither hear gossip nor confirm a write.
        Started = system => CrdtReplicator.Of(system).Start(),
        Stopped = (system, limit) => CrdtReplicator.Of(system).Stop(limit),
        ReadRows = CrdtLive.Rows,
        MapRoutes = CrdtApi.Map,
        Commands = CrdtCommands.Commands,
    };
}
