using ActorLab.Algorithms.Raft;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests;

internal static class BuiltIn
{
    /// <summary>The algorithms that need no Akka: all classics but the CRDTs.</summary>
    public static AlgorithmSet Algorithms { get; } = new(() =>
    [
        .. from type in typeof(RaftAlgorithm).Assembly.GetExportedTypes()
           let holder = type.GetProperty(nameof(RaftAlgorithm.Value), typeof(Algorithm))
           where holder is not null
           select (Algorithm)holder.GetValue(null)!,
    ]);
}
