using MemoryPack;
using MemoryPack.Formatters;

namespace ActorLab.Core;

/// <summary>
/// A node and a role on it, written <c>n1/acceptor</c>. Messages go to addresses; crashes and partitions act on nodes.
/// </summary>
[MemoryPackable(GenerateType.NoGenerate)]
public readonly partial record struct Address(NodeId Node, string Role) : IComparable<Address>, IMemoryPackable<Address>
{
    /// <summary>The sender of messages that come from outside the scenario, that is, of its users' operations.</summary>
    public static readonly Address Outside = new(new NodeId(""), "outside");

    public int CompareTo(Address other) =>
        Node.CompareTo(other.Node) is var byNode and not 0 ? byNode : string.CompareOrdinal(Role, other.Role);

    public override string ToString() => Node.Name is null or "" ? Role : Role is null or "" ? Node.Name : $"{Node}/{Role}";

    /// <summary>Parses an address written as node/role, such as <c>n1/acceptor</c>.</summary>
    /// <exception cref="FormatException">The text does not have exactly one slash with a name on each side.</exception>
    public static Address Parse(string text) =>
        text.Split('/') is [{ Length: > 0 } node, { Length: > 0 } role]
            ? new Address(new NodeId(node), role)
            : throw new FormatException($"'{text}' is not an address; write it as node/role, for example n1/acceptor.");

    static void IMemoryPackFormatterRegister.RegisterFormatter() => MemoryPackFormatterProvider.Register(new MemoryPackableFormatter<Address>());

    static void IMemoryPackable<Address>.Serialize<TBufferWriter>(ref MemoryPackWriter<TBufferWriter> writer, scoped ref Address value)
    {
        writer.WriteObjectHeader(2);
        writer.WritePackable(value.Node);
        writer.WriteString(value.Role);
    }

    static void IMemoryPackable<Address>.Deserialize(ref MemoryPackReader reader, scoped ref Address value)
    {
        var members = PackedNames.ReadHeader(ref reader, typeof(Address), 2);
        value = new Address(members > 0 ? reader.ReadPackable<NodeId>() : default, members > 1 ? PackedNames.ReadText(ref reader) : null!);
    }
}
