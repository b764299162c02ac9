using ActorLab.Core;

namespace ActorLab.Testing;

/// <summary>The node names <c>n1</c> to <c>n5</c> and helpers for scripts, for specs to import with <c>using static</c>.</summary>
public static class Names
{
    public static readonly NodeId n1 = new("n1");
    public static readonly NodeId n2 = new("n2");
    public static readonly NodeId n3 = new("n3");
    public static readonly NodeId n4 = new("n4");
    public static readonly NodeId n5 = new("n5");

    /// <summary>Assigns a script to these nodes, for <see cref="LabSpec.Run"/>.</summary>
    public static Part On(Set<NodeId> nodes, Func<SpecNode, Task> script) => new(nodes, script);

    /// <summary>Assigns a script to one node, for <see cref="LabSpec.Run"/>.</summary>
    public static Part On(NodeId node, Func<SpecNode, Task> script) => new([node], script);
}
