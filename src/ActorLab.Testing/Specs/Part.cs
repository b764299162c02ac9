using ActorLab.Core;

namespace ActorLab.Testing;

/// <summary>A script and the nodes that run it, each in its own task.</summary>
public sealed record Part(Set<NodeId> Nodes, Func<SpecNode, Task> Script);
