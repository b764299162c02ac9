using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Tests.Core;

/// <summary>Stored data has the format that MemoryPack generates for such records.</summary>
public sealed partial class PackedNamesTests
{
    [Theory]
    [InlineData("n1", "server")]
    [InlineData("", "é")]
    [InlineData(null, null)]
    public void An_address_has_the_bytes_of_a_generated_codec(string? node, string? role)
    {
        Address?[] addresses = [new Address(new NodeId(node!), role!), null];
        var bytes = MemoryPackSerializer.Serialize<GeneratedAddress?[]>([new(new(node), role), null]);
        Assert.Equal(bytes, MemoryPackSerializer.Serialize(addresses));
        Assert.Equal(addresses, MemoryPackSerializer.Deserialize<Address?[]>(bytes));
    }

    [Theory]
    [InlineData("FF")]
    [InlineData("00")]
    [InlineData("0100")]
    [InlineData("010100000000")]
    [InlineData("02FF00000000")]
    public void Missing_members_are_read_as_by_a_generated_codec(string hex)
    {
        var (node, role) = MemoryPackSerializer.Deserialize<GeneratedAddress>(Convert.FromHexString(hex));
        Assert.Equal(new Address(new NodeId(node.Name!), role!), MemoryPackSerializer.Deserialize<Address>(Convert.FromHexString(hex)));
    }

    [Theory]
    [InlineData("03FF00000000")]
    [InlineData("010200000000")]
    public void Surplus_members_are_refused(string hex) =>
        Assert.Throws<MemoryPackSerializationException>(() => MemoryPackSerializer.Deserialize<Address>(Convert.FromHexString(hex)));

    [MemoryPackable]
    internal readonly partial record struct GeneratedNode(string? Name);

    [MemoryPackable]
    internal readonly partial record struct GeneratedAddress(GeneratedNode Node, string? Role);
}
