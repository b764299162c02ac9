using ActorLab.Algorithms.Register;
using ActorLab.Core;

namespace ActorLab.Algorithms.ChainReplication;

/// <summary>Chain replication: van Renesse and Schneider, 2004.</summary>
public static class ChainReplicationAlgorithm
{
    public static Algorithm Value { get; } = new(ReplicationScenario.Name, ReplicationScenario.Family.Summary)
    {
        Families = [ReplicationScenario.Family],
        Lessons = Lesson.Embedded(typeof(ChainReplicationAlgorithm), "chain-replication"),
        Mutants = ReplicationMutants.All,
        OnCluster = [ChainStatus.AddTo(Form)],
    };

    private static ClusterForm Form => RegisterScenario.FormOf(ReplicationScenario.Family, Build, ChainServer.RoleName, Describe) with
    {
        Parameters = [ReplicationScenario.Confirms],
    };

    private static Scenario Build(ScenarioRequest request) => ReplicationScenario.Of(
        request.Nodes, request.Parameters.FindOr(ReplicationScenario.Confirms.Name, 1) == 1, setup => new ChainServer(setup));

    private static (string, Contents)? Describe(object state) =>
        state is ChainServerState server ? (server.Duty, server.Disk.Copy.Contents) : null;
}
