using MemoryPack;
using MemoryPack.Formatters;

namespace ActorLab.Core;

/// <summary>The name of a node, such as <c>n1</c>. Nodes are the unit of crashes, restarts and partitions. Names sort ordinally.</summary>
[MemoryPackable(GenerateType.NoGenerate)]
public readonly partial record struct NodeId(string Name) : IComparable<NodeId>, IMemoryPackable<NodeId>
{
    public int CompareTo(NodeId other) => string.CompareOrdinal(Name, other.Name);

    public override string ToString() => Name ?? "";

    static void IMemoryPackFormatterRegister.RegisterFormatter() => MemoryPackFormatterProvider.Register(new MemoryPackableFormatter<NodeId>());

    static void IMemoryPackable<NodeId>.Serialize<TBufferWriter>(ref MemoryPackWriter<TBufferWriter> writer, scoped ref NodeId value)
    {
        writer.WriteObjectHeader(1);
        writer.WriteString(value.Name);
    }

    static void IMemoryPackable<NodeId>.Deserialize(ref MemoryPackReader reader, scoped ref NodeId value)
    {
        var members = PackedNames.ReadHeader(ref reader, typeof(NodeId), 1);
        value = new NodeId(members > 0 ? PackedNames.ReadText(ref reader) : null!);
    }
}
