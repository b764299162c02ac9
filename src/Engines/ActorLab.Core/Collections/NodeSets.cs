namespace ActorLab.Core;

public static class NodeSets
{
    extension(NodeId)
    {
        /// <summary>The nodes <c>n1</c> to <c>n{count}</c>.</summary>
        public static Set<NodeId> Range(int count) => Set.Of(Enumerable.Range(1, count).Select(i => new NodeId($"n{i}")));
    }
}
