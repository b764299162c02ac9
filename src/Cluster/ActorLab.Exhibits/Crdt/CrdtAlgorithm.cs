using ActorLab.Core;

namespace ActorLab.Cluster.Crdt;

/// <summary>Conflict-free replicated data types: data that needs no agreement.</summary>
public static class CrdtAlgorithm
{
    public static Algorithm Value { get; } = CrdtRoles.Algorithm with { OnCluster = [CrdtOnCluster.Form] };
}
